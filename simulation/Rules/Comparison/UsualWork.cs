using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Comparison;

// A worker can be any object: a hosted service, a dataflow block, a loop over a channel, a thread or a timer. So SimGraph never asks a
// worker whether it is alive. It sends one more request after the fault, and looks for the work that always follows a request.
//
// That comparison is coarse on purpose. The further request may find the remains of the trial, or share a batch with its job, so its values
// can differ from every reference. It is enough that the usual writes succeed, and that the usual tables change. What only some references
// do is not expected at all, as with a worker that drops copies, or that writes every tenth item.
/// <summary>The work that every execution without a fault has caused, and whether a further request causes it too.</summary>
internal sealed class UsualWork(Expectation expected)
{
    private IEnumerable<TrialResult> References =>
        expected.Plan.References.Where(static one => one.Trial is { Partner: null, Kind: Reference });

    /// <summary>One of each call that makes a part of the effect in all references.</summary>
    private ObservedCall[] Writes => field ??=
    [
        .. expected.Alone.Calls.Where(call => expected.Once.Has(part => part.MayBeMadeBy(call))).DistinctBy(static call => call.Name)
            .Where(call => References.All(usual => Repeats(usual.First, call))),
    ];

    /// <summary>The changes that the second request of a sequence makes to the tables of the first.</summary>
    private Effect RowsOfSecond => field ??=
        expected.Twice.Without(expected.Once).Where(part => expected.Once.Tables.Contains(part.Subject));

    /// <summary>Whether a trial may have ended a worker silently, so that only a further request can tell.</summary>
    public static bool MayHaveEnded(TrialResult trial)
    {
        if (trial is { IsInjected: false } or { Trial.StartsHost: true } || trial.Outcomes().Any(static one => one.IsFatal))
        {
            return false;
        }

        // These trials make no call fail, so they cannot have ended a worker.
        if (trial.Trial is { Kind: UndisturbedTrial } or { State.Kind: StateKind.BeforeStart })
        {
            return false;
        }

        // If the client still gets an error, the damage is not silent, and the rule NoRecovery reports it.
        int status = trial.Outcomes()[^1].Status;
        if (!Statuses.IsSuccess(status) && status != RequestOutcome.Cancelled)
        {
            return false;
        }

        // A held call that the request has waited for was only slow.
        return trial is { Trial.Kind: not HeldCallTrial } or { AnswersEarly: true } or { Second: not null };
    }

    /// <summary>Whether an answer blames the client. Such a request causes no work even in a sound application.</summary>
    public static bool IsRefused(RequestOutcome further) => further.Status is >= 400 and < RequestOutcome.Threw;

    /// <summary>Returns <see cref="FurtherRequest.None"/> if there is nothing to expect, or if the client's retry has shown it.</summary>
    public FurtherRequest ChooseRequestAfter(TrialResult trial)
    {
        if (FindRoutineCall(trial) is null && (expected.Once.IsEmpty || !expected.CanCompare(trial)))
        {
            return FurtherRequest.None;
        }

        if (trial.Second is { } retry && FindLack(trial, retry, FurtherRequest.AfterRestore) is null)
        {
            return FurtherRequest.None;
        }

        return trial.Trial.Kind is not OverlapTrial && IsRepeatedBySecond(trial) ? FurtherRequest.InSequence : FurtherRequest.AfterRestore;
    }

    /// <summary>Returns the sentence that says what a further request lacks; null if the application has done its work.</summary>
    /// <param name="trial">The trial.</param>
    /// <param name="further">One of <see cref="TrialResult.Further"/>.</param>
    /// <param name="way">How it was sent.</param>
    public string? FindLack(TrialResult trial, RequestOutcome further, FurtherRequest way)
    {
        if (!further.HasUnknownRows && expected.CanCompare(trial) && !HasEffect(trial, further, way))
        {
            string answer = further.Status == RequestOutcome.Hung ? "no answer" : $"{further.Status}";
            string subject = expected.Plan.IsHandler ? "One more call" : $"One more request gets {answer}, and";
            return $"{subject} does not have its usual effect: {EffectText.Of(expected.Once, Effect.None)}.";
        }

        bool lacksCall = FindRoutineCall(trial) is { } call && !Repeats(further, call);
        return lacksCall ? "The worker usually repeats this call, but it never succeeds again." : null;
    }

    /// <summary>Whether the fault has hit a call that the idle host repeats, and that call has not succeeded again.</summary>
    public bool LacksPoll(TrialResult trial, RequestOutcome further) => FindPoll(trial) is { } poll && !Repeats(further, poll);

    private static bool Repeats(RequestOutcome outcome, ObservedCall call) => outcome.Calls.Where(one => one.Name == call.Name)
        .Any(static one => one is { Effect: not null } or { IsError: false, Answer: not null });

    private ObservedCall? FindPoll(TrialResult trial) =>
        trial.First.FaultedCall is { Owner: CallOwners.Background } call && expected.Alone.Polls.Contains(call.Name) ? call : null;

    // A worker that only fills a cache has no effect that could be compared. Its call stands for its work, as a poll does.
    private ObservedCall? FindRoutineCall(TrialResult trial)
    {
        if (!expected.Once.IsEmpty || trial.First.FaultedCall is not { Handler: null } call)
        {
            return FindPoll(trial);
        }

        bool isOfWorker = call.Owner == CallOwners.Background || expected.Alone.HasUnawaitedWork;
        return isOfWorker && References.All(usual => Repeats(usual.First, call)) ? call : FindPoll(trial);
    }

    private bool IsRepeatedBySecond(TrialResult trial)
    {
        if (RowsOfSecond.IsEmpty && !expected.Once.Rows.IsEmpty)
        {
            return false;
        }

        // A worker repeats its poll whether or not a request arrives, so a poll is no part of a request's work.
        bool hitsPoll = FindPoll(trial) is not null;
        ObservedCall[] work = !hitsPoll && FindRoutineCall(trial) is { } call ? [call, .. Writes] : Writes;
        RequestOutcome[] seconds = [.. References.Select(static one => one.Second).OfType<RequestOutcome>()];
        return seconds is not [] && seconds.All(second => !IsRefused(second) && work.All(one => Repeats(second, one)));
    }

    private bool HasEffect(TrialResult trial, RequestOutcome further, FurtherRequest way)
    {
        Effect usual = expected.Once.Rows, changed = expected.Reader.Read(further).Rows;
        if (way == FurtherRequest.InSequence)
        {
            (usual, changed) = (RowsOfSecond, changed.DifferenceTo(expected.Reader.Read(trial.Outcomes()[^1]).Rows));
        }

        // If the rows are exactly right, any statement may have written them, such as that of a fallback.
        bool hasExactRows = usual.Without(changed).IsEmpty;
        IEnumerable<ObservedCall> needed = hasExactRows ? Writes.Where(static write => write.Effect is not null) : Writes;
        return !usual.Tables.Except(changed.Tables).Any() && needed.All(write => Repeats(further, write));
    }
}
