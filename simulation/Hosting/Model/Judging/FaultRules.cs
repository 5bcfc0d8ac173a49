using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;
using static SimGraph.Hosting.Model.Judging.RequestVerdict;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>A success has its effect exactly once. A failure leaves all or nothing, or a retry repairs it.</summary>
internal sealed class FaultRules(Expectation expected, TrialResult trial, bool isDirect)
{
    private const string Duplicates = "the receiver recognizes duplicates";
    private const string Later = "later background work completes it";
    private const string Optional = "the failed call is optional";

    private readonly Effect _once = expected.Once;
    private readonly Effect _effect = expected.Reader.Read(trial.First);
    private readonly ObservedCall? _call = VerdictText.StruckCallOf(trial);

    private bool HasUsualStatus => trial.First.Status == expected.Alone.Status;

    public RequestVerdict? Judge(string? testFailure)
    {
        if (JudgeConsumer() is { } consumer)
        {
            return consumer;
        }

        if (!Statuses.IsSuccess(trial.First.Status) && !HasUsualStatus)
        {
            return JudgeRecovery() ?? (_effect.IsEmpty || _effect.Is(_once) ? JudgeStatus() : JudgeRepetition() ?? JudgeRemains());
        }

        if (_effect.Is(_once))
        {
            return testFailure is not null && HasUsualStatus && !trial.Trial.IsBackground ? JudgeFailedTest() : null;
        }

        if (JudgeRepetition() is { } repetition)
        {
            return repetition;
        }

        // The result of a method may report the failure, and so may a form that is shown in place of a redirection.
        if (!trial.Trial.IsBackground && (isDirect || !HasUsualStatus))
        {
            return _effect.IsEmpty ? null : JudgeRemains();
        }

        return JudgeLoss();
    }

    // Many faults end in a second delivery, and the one repair for all of them is in the consumer.
    private RequestVerdict? JudgeConsumer()
    {
        bool isInjected = trial.Trial.Kind == TrialKind.Redelivery;
        string? delivery = trial.First.Calls.Where(static call => call.IsDelivery()).CountBy(static call => call.Name)
            .FirstOrDefault(one => one.Value > expected.Alone.Calls.Count(call => call.Name == one.Key)).Key;
        Effect repeated = _effect.RepetitionsOf(_once);
        if (repeated.IsEmpty && isInjected && !_once.Without(_effect).IsEmpty)
        {
            repeated = _effect.DifferenceTo(_once);
        }

        if (delivery is null || repeated.IsEmpty || repeated.HasOnlyCalls || RecordsFailure(repeated)
            || !(isInjected || expected.IsBackground(repeated)))
        {
            return null;
        }

        return expected.Weigh(Error(RequestRule.Redelivered) with { Cause = $"redelivered {delivery}" }, repeated, fitsLog: true);
    }

    private RequestVerdict? JudgeRepetition()
    {
        Effect repeated = _effect.RepetitionsOf(_once);
        if (repeated.HasOnlyCalls)
        {
            // An outbox delivers at least once.
            return Unless(RequestRule.Resent, expected.IsBackground(repeated) || expected.IsQuery ? Duplicates : null);
        }

        if (repeated.IsEmpty || RecordsFailure(repeated))
        {
            return null;
        }

        string? doubt = !trial.Trial.IsBackground && expected.IsBackground(repeated) ? "background work adds these rows regularly" : null;

        // A failure may add an entry that cancels an earlier one.
        bool isCopy = repeated.Parts.Exists(part => !part.IsInsertion || _once.Parts.Exists(usual => usual.Value == part.Value));
        doubt ??= HasUsualStatus || isCopy ? null : "the additional rows compensate for the others";
        return expected.Weigh(Unless(RequestRule.Repeated, doubt), repeated, fitsLog: true);
    }

    private RequestVerdict? JudgeLoss()
    {
        (Effect missing, Effect unusual) = (_once.Without(_effect), _effect.Without(_once));
        if ((missing.IsEmpty && !unusual.Deletes) || RecordsFailure(unusual))
        {
            return null;
        }

        string? doubt = trial.Trial.IsBackground switch
        {
            // If the rows say that the work is done, nothing will send the call again.
            true when missing.HasOnlyCalls && unusual.IsEmpty && HasFinishedBackgroundRows() => null,
            true when unusual.IsEmpty && IsMarkedAsPublished(missing) => null,
            true => Later,
            _ when _call?.Protocol.Role == ServerRole.Broker && !unusual.IsEmpty => Later,
            _ when !missing.IsEmpty && expected.IsBackground(missing) => Later,
            _ when _call?.Protocol.Role is ServerRole.Service or ServerRole.Cache => Optional,
            _ when Conventions.Mentions(expected.Route, "graphql") => "the body reports the error",
            _ when unusual.Deletes => null,
            _ when _once.Beyond(_effect).IsEmpty && missing.Parts.TrueForAll(static part => part.Growth is null) => "both values are valid",
            _ => null,
        };
        return expected.Weigh(Unless(RequestRule.Lost, doubt), _effect.DifferenceTo(_once), fitsLog: !_effect.IsEmpty);
    }

    private bool HasFinishedBackgroundRows() =>
        expected.Alone.Calls.Any(static call =>
            call is { Owner: CallOwners.Background, Writes: true, Effect: null, Protocol.Role: not ServerRole.Service });

    // An outbox has continued without a confirmation. The changes of the consumers are then missing too.
    private bool IsMarkedAsPublished(Effect missing) => missing.Parts.Exists(part => part.IsMessage && part.Place == _call?.Name)
        && trial.First.Calls.SkipWhile(static call => call.Fault is null).Any(call => call.Owner == CallOwners.Background
            && SqlText.Changes(call.Name) && expected.Alone.Calls.Any(usual => usual.Name == call.Name));

    private RequestVerdict? JudgeFailedTest()
    {
        if (_call?.Protocol.Role != ServerRole.Cache)
        {
            return isDirect ? null : Unless(RequestRule.Ignored, _call is { Protocol.Role: not ServerRole.Service, Writes: false } ? null : Optional);
        }

        // A cache that cannot be read or filled is only slow. One that keeps an old value is wrong.
        bool invalidates = _call.Name.Split(' ')[0] is "DEL" or "UNLINK" or "HDEL" && !(isDirect && _once.IsEmpty);
        if (invalidates || (_call.Writes && _once.Parts.Exists(static part => !part.IsCall && !part.IsInsertion)))
        {
            return Error(RequestRule.Ignored);
        }

        return _call.Writes && !expected.IsQuery && !isDirect ? Unless(RequestRule.Ignored, Optional) : null;
    }

    private RequestVerdict? JudgeRecovery()
    {
        if (trial.Second is not { } retry)
        {
            return null;
        }

        // After a part of the effect, the remains are the cause. After all of it, the retry is a second request.
        bool fails = _effect.IsEmpty
            ? (retry.Status != expected.Alone.Status && !Statuses.IsSuccess(retry.Status))
                || (!_once.IsEmpty && expected.Reader.Read(retry).IsEmpty)
            : _effect.Is(_once) && Statuses.IsServerError(retry.Status) && !expected.Includes(usual => usual.Status == retry.Status);
        if (!fails)
        {
            return null;
        }

        bool isProtection = retry.Status is 429 or 503
            || retry.Errors.Any(static error => error.Types.Any(static type => type.Contains("BrokenCircuit", StringComparison.Ordinal)))
            || (!Statuses.IsServerError(retry.Status) && retry.Calls.Any(static call => call.Protocol.Role == ServerRole.Cache));
        return Unless(RequestRule.NoRecovery, isProtection ? "a circuit breaker, a limit or a lock expires later" : null);
    }

    private RequestVerdict? JudgeStatus() =>
        Statuses.BlamesClient(trial.First.Status) ? Unless(RequestRule.WrongStatus, "clients do not rely on the status") : null;

    private RequestVerdict? JudgeRemains()
    {
        Effect? retried = trial.Second is { } retry ? expected.Reader.Read(retry) : null;
        if (retried is not null && retried.Is(_once))
        {
            // A call and a commit cannot be atomic, so an idempotency key is the best that the application can do.
            // A message, however, announces a change that has not happened.
            bool isUnavoidable = _effect.HasOnlyCalls && !_effect.Parts.Exists(static part => part.IsMessage);
            return isUnavoidable ? null : Weigh("clients repeat a failed request", _effect, fitsLog: true);
        }

        Effect surplus = retried?.Without(_once) ?? _effect;
        if (retried is not null && retried.RepetitionsOf(_once).Parts.Exists(static part => part.IsCall)
            && (surplus.HasOnlyCalls || _effect.HasOnlyCalls))
        {
            return Unless(RequestRule.Resent, expected.IsQuery ? Duplicates : DoubtOfRemains());
        }

        if (RecordsFailure(_effect))
        {
            return null;
        }

        bool isComplete = retried is null || _once.Without(retried).IsEmpty;
        return Weigh(DoubtOfRemains(), retried?.DifferenceTo(_once) ?? _effect, fitsLog: isComplete);
    }

    private string? DoubtOfRemains()
    {
        (Effect missing, Effect unusual) = (_once.Without(_effect), _effect.Without(_once));
        if (unusual.Parts.Exists(static part => part.IsCall))
        {
            return "the additional call compensates for the others";
        }

        if (unusual.Parts.Exists(part => part.IsInsertion && UnusualStatesOf(part).Any()))
        {
            return "other work completes or removes the rows that are left in this state";
        }

        if (missing.IsEmpty && !unusual.Deletes)
        {
            return "the additional changes only record the failure";
        }

        if (trial.Second is not null)
        {
            return null;
        }

        if (Statuses.IsSuccess(trial.First.Status) && (!isDirect || _call?.Protocol.Role is ServerRole.Service or ServerRole.Cache))
        {
            return Optional;
        }

        // Without a retry to look at, only what a retry would add again is certainly wrong.
        return _effect.Parts.Exists(static part => part.IsInsertion || part.Growth is not null) ? null : "the caller repeats it";
    }

    private RequestVerdict Weigh(string? doubt, Effect difference, bool fitsLog) =>
        expected.Weigh(Unless(RequestRule.Partial, doubt), difference, fitsLog);

    private bool RecordsFailure(Effect effect) =>
        !effect.IsEmpty && effect.Parts.TrueForAll(part => UnusualStatesOf(part).Any(Conventions.MeansFailure));

    private IEnumerable<string?> UnusualStatesOf(EffectPart part) =>
        part.Columns.Where(static column => Conventions.IsState(column.Name))
            .Except(_once.Parts.Where(usual => usual.Place == part.Place).SelectMany(static usual => usual.Columns))
            .Select(static column => column.New);
}
