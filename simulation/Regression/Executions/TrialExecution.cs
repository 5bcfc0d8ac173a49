using System.Diagnostics;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Ownership;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel.Exceptions;
using SimGraph.Simulation.Trace;

namespace SimGraph.Regression.Executions;

/// <summary>Executes one trial or reference, and reads its outcomes. It does not restore the rows.</summary>
internal sealed class TrialExecution(TestRequest request, SavedState state, ActorGroup group, RowGaps gaps) : IDisposable
{
    private readonly CallScheduler _scheduler = new(group, state);
    private int _reportedCalls;

    /// <param name="trial">The trial.</param>
    /// <param name="plan">Its partners and references.</param>
    /// <param name="retries">See <see cref="SimGraph.Rules.Search.Jobs.ConfirmJob.Retries"/>.</param>
    public TrialResult Execute(RequestTrial trial, RequestPlan plan, bool retries)
    {
        bool partnerBegins = trial.IsOfPartner || trial.Kind == Reference.PartnerFirst;
        RequestActor first = StartAs(partnerBegins ? CallOwners.Other : CallOwners.Request);
        int secondOwner = partnerBegins ? CallOwners.Request : CallOwners.Other;
        if (trial.Kind is Reference)
        {
            RequestOutcome alone = Finish(first);
            bool hasSecond = trial.Kind != Reference.Once && Statuses.IsSuccess(alone.Status);
            return new TrialResult(trial, alone) { Second = hasSecond ? Finish(StartAs(secondOwner)) : null };
        }

        bool isInjected = trial.Call is [] || _scheduler.RunUntil(first, new CallPosition(trial.Call, trial.Occurrence), trial.Kind.Fault);
        if (trial.Kind is OverlapTrial)
        {
            RequestActor second = StartAs(secondOwner);
            int usualCalls = plan.References.SelectMany(static one => one.Outcomes()).Max(static outcome => outcome.Calls.Count);
            _scheduler.RunUntil(second, trial.SecondSwitch, MachineFaultKind.Hold, callsMax: 3 * usualCalls);
            return Complete(new TrialResult(trial, partnerBegins ? Finish(second, first) : Finish(first, second)), isInjected);
        }

        RequestOutcome outcome = Finish(first);
        bool repeats = retries || trial.Kind is RepetitionTrial || !Statuses.IsSuccess(outcome.Status);
        RequestOutcome? retry = isInjected && repeats ? Finish(StartAs(first.Owner)) : null;
        return Complete(new TrialResult(trial, outcome) { Second = retry }, isInjected);

        RequestActor StartAs(int owner)
        {
            RequestMessage own = request.Observed.Message!;
            RequestMessage? partner = plan.Partners.ElementAtOrDefault(trial.Partner ?? -1);
            return Start(owner, partner is null ? own : PairMessages.Of(owner, own, partner, TestRequest.TestName, execution: 0) ?? own);
        }
    }

    /// <summary>Sends a copy without a fault.</summary>
    /// <param name="copy">Null for the request as it is.</param>
    /// <param name="readsRows">Whether the outcome needs its rows.</param>
    public RequestOutcome SendCopy(RequestMessage? copy, bool readsRows) =>
        Finish(Start(CallOwners.Request, copy ?? request.Observed.Message!), null, readsRows);

    public void Dispose() => _scheduler.Dispose();

    private static AnswerContent ContentOf(RequestActor? actor) =>
        actor?.Response is { } one ? AnswerContent.Of(one.Location, one.Body, new PageNotes(one.Notes).Messages) : default;

    // Applications turn exceptions into responses in many ways, so the last one that has passed their code counts.
    private static IEnumerable<RequestError> ErrorsOf(RequestActor? actor)
    {
        Exception[] thrown = actor?.Response?.Status >= RequestOutcome.Threw ? actor.Exceptions : [];
        IEnumerable<RequestError> errors =
            from exception in Enumerable.Reverse(thrown)
            let frames = UserFrames.In(new StackTrace(exception, fNeedFileInfo: true))
            where frames is not []
            select Describe(exception, frames) with { IsUnrelated = Misuse.IsUnrelated(exception, thrown) };
        return errors.Take(1);

        static RequestError Describe(Exception exception, SourceFrame[] frames) => new(
            [.. Misuse.Flatten(exception).Select(static one => one.GetType().ToString())],
            $"{exception.GetType().Name} in {frames[0].Method}",
            $"{exception.GetType().Name}: {exception.Message}\n  at {frames[0]}")
        {
            Frames = frames,
        };
    }

    private RequestActor Start(int owner, RequestMessage message)
    {
        RequestActor actor = _scheduler.Add(owner);
        request.Start(message, actor);
        return actor;
    }

    private RequestOutcome Finish(RequestActor own, RequestActor? other = null, bool readsRows = true)
    {
        _scheduler.Finish();
        if (group.Refusal is { } refusal)
        {
            throw new InconclusiveException(refusal);
        }

        IReadOnlyList<ObservedCall> calls = _scheduler.Calls;
        var outcome = new RequestOutcome(own.Response!.Status)
        {
            OtherStatus = other?.Response!.Status,
            Answer = ContentOf(own),
            OtherAnswer = ContentOf(other),
            IsAnonymous = own.Response.IsAnonymous,
            Errors = [.. ErrorsOf(own), .. ErrorsOf(other)],
            Step = _reportedCalls,
            Calls = [.. calls.Skip(_reportedCalls)],
            Rows = readsRows ? state.ReadChanges() : [],
            ClockTicks = DateTime.UtcNow.Ticks,
        };
        _reportedCalls = calls.Count;
        return outcome;
    }

    private TrialResult Complete(TrialResult result, bool isInjected)
    {
        // The intended order may not have been reached. The actual one is still judged, since it has really happened.
        if (_scheduler.HasTimedOut)
        {
            gaps.Add(
                GapKind.NotTried,
                "In some orders, a request waits for something that the database does not report, such as a lock in memory.",
                "Only a timeout shows that here, so check those orders with simgraph test --faults.");
        }

        if (_scheduler.HasUnknownDatabase)
        {
            gaps.Add(GapKind.NotTried, "Some trials use a further database, whose rows are not saved.", RealSearch.CheckInSimulator);
        }

        return result with { IsInjected = isInjected, IsVoid = _scheduler.HasUnknownDatabase };
    }
}
