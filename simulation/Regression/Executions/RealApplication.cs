using SimGraph.Regression.Ownership;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;

namespace SimGraph.Regression.Executions;

// The simulator gives each job a new process. Here all jobs share the test's host, and only its rows can be restored. So a confirmation
// begins with a control: without a fault, the request must still do what its references did.
//
// A route is inconclusive if any of its copies makes calls in parallel, or responds without awaiting a write. Only the simulator can order
// those. A call that begins after its copy has ended, as after a timer, fails and is reported as not checked. With a short timer, the
// machine's speed decides which of the two happens.

/// <summary>An application on the real runtime, for one job of the search.</summary>
internal sealed class RealApplication(TestRequest request, RequestJob job, ActorGroup group, RowGaps gaps, SideEffects effects)
    : IApplication
{
    // A value with fewer digits than 12:00:59 is no time in seconds.
    private const int DigitsOfTime = 6;

    private SavedState _state = request.Before;

    /// <summary>See <see cref="TrialOptions.Wait"/>.</summary>
    public required Action<TimeSpan> Wait { get; init; }

    public RequestMessage? Request => request.Observed.Message;

    public ApplicationStatus Status => new() { SharesContext = group.SharesContext };

    public GapLog Gaps { get; } = new(() => gaps.All);

    public IdleHost Idle { get; } = new(TimeSpan.Zero);

    public bool Supports(RequestTrial trial) => RealTimeTrials.Include(trial);

    public bool Enter(TrialState? state)
    {
        _state.Restore();
        if (state is null)
        {
            return true;
        }

        bool isReached = state.Factors().Index().All(one => Statuses.IsSuccess(Repeat(state, job.Plan, one.Index, one.Item).Status));
        _state = _state.Advance();
        return isReached;
    }

    public TrialResult Execute(RequestTrial trial, RequestPlan plan)
    {
        group.WalksStacks = job is ConfirmJob || plan.References is [];
        Wait(plan.Cooldown);
        if (trial.SeeksState)
        {
            return FindBoundary(trial, plan);
        }

        AwaitOtherTime(trial, plan);
        return Run(trial, execution => execution.Execute(trial, plan, retries: job is ConfirmJob { Retries: true }));
    }

    public TrialResult? Confirm(ConfirmJob job)
    {
        if (!Enter(job.Plan.State))
        {
            return null;
        }

        Wait(job.Plan.Cooldown);
        RequestOutcome control = Run(trial: null, static execution => execution.SendCopy(copy: null, readsRows: true));
        var usual = new RequestJudge(job.Plan).Expected;
        if (control.Status != usual.Alone.Status || !usual.Reader.Read(control).Is(usual.Once))
        {
            throw new InconclusiveException(
                $"{job.Plan.Route} may have a defect if {ConditionOf(job.Trial)}. That cannot be confirmed, "
                + "because the request now behaves differently even without a fault. "
                + "Look for state outside the rows, such as a cache, a rate limit or a circuit breaker.");
        }

        _state.Restore();
        return Execute(job.Trial, job.Plan);
    }

    public TrialResult? FindStandstill(TrialResult latest) => null;

    public StateHints ReadHints() => new();

    public bool RestoreRows()
    {
        _state.Restore();
        return true;
    }

    public bool DropCreatedTables() => false;

    // The judge ignores the values that differ between references. If all references ran within one second, a timestamp in whole seconds
    // would seem constant, and a trial in the next second would seem to write a wrong value. So the third reference waits for a second.
    private static void AwaitOtherTime(RequestTrial trial, RequestPlan plan)
    {
        TrialResult[] earlier = [.. plan.References.Where(one => one.Trial.Partner == trial.Partner)];
        if (trial.Kind is Reference && earlier.Length == 2 && earlier.SelectMany(static one => one.Outcomes()).Any(MayHaveTime))
        {
            Thread.Sleep(TimeSpan.FromSeconds(1));
        }

        static bool MayHaveTime(RequestOutcome outcome) => outcome.Rows.SelectMany(static row => row.Columns.Concat(row.Unchanged))
            .Select(static column => column.New).Append(outcome.Answer.Body).Any(static text => text?.Count(char.IsDigit) >= DigitsOfTime);
    }

    private string ConditionOf(RequestTrial trial) => TrialText.ConditionOf(trial, call: null, TrialText.PartnerOf(trial, job.Plan))
        + (trial.Call is [] ? null : $" at '{new CallText().Shorten(trial.Call)}'");

    private RequestOutcome Repeat(TrialState state, RequestPlan plan, int number, int factor) =>
        Run(trial: null, execution => execution.SendCopy(state.Repetition(Request, plan.Partners, number, factor), readsRows: false));

    private TrialResult FindBoundary(RequestTrial trial, RequestPlan plan)
    {
        var probe = new BoundaryProbe(trial, plan);
        bool isRefused = probe.Execute((number, factor) => Repeat(trial.State!, plan, number, factor));
        _state.Restore();
        RequestOutcome? again = isRefused ? Repeat(trial.State! with { Partner = null }, plan, number: 0, factor: 1) : null;
        return probe.Conclude(again, Gaps.Add);
    }

    private T Run<T>(RequestTrial? trial, Func<TrialExecution, T> execute)
    {
        using var execution = new TrialExecution(request, _state, group, gaps);
        try
        {
            // Only the simulator can order the tasks of one request. Here a trial would reach its call in some runs and not in others.
            T result = execute(execution);
            effects.CheckCopy(_state);
            return group.UnorderedCall is not { Observed.Name: var call } ? result : throw new InconclusiveException(
                $"{job.Plan.Route} makes database calls in parallel, or responds without awaiting a write, so their order depends on the "
                + $"machine's speed. One is '{new CallText().Shorten(call)}'. Await each call in turn, or run simgraph test --faults.");
        }
        catch (TimeoutException hang)
        {
            string cause = trial is null or { Kind: Reference }
                ? "It may be waiting for a worker, whose calls are held during the trials."
                : $"That happens if {ConditionOf(trial)}, perhaps because a lock is not released.";
            throw new InconclusiveException($"A copy of {job.Plan.Route} {hang.Message}. {cause} {RequestGaps.UseSimulator}", hang);
        }
    }
}
