using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Testing.Guest.Faults;

// A run that starts servers, a schema and a host costs as much as dozens of requests. So one run holds the test's request, tries each fault
// on a copy, and restores the rows in between. Caches and locks are not restored, so each suspect is confirmed in a run of its own. A
// request is held at each of its calls, because two copies that merely start together show fewer races.
// The wait for background work is measured: the idle host is watched for a minute, and later waits last as long as its polls need. Work
// with a longer period is not awaited.
//
// The queue of trials begins with those that are cheap and leave the process as it was. Probes of other states follow, then the trials
// with new hosts, and last those that let time pass, which cannot be undone. A result may add further trials, such as the next order.
/// <summary>Executes the references and all trials of a request in one run, and restores the rows after each.</summary>
internal sealed class Screening(RequestRun run, CopyTrials trials, RequestCopies copies)
{
    private readonly FurtherRequests _further = new(run, copies);
    private readonly RestoredTrials _restored = new(run, trials, copies);
    private List<ActorPair> _pairs = [];
    private StateChoice? _states;

    private enum Stage
    {
        Requests,
        Probes,
        FaultsOfWorkers,
        Replicas,
        Restarts,
        PassingTime,
    }

    private IEnumerable<RequestTrial> Known => [.. run.Plan.Skipped, .. run.Remaining, .. run.Trials.Select(static one => one.Trial)];

    public void Execute()
    {
        var references = new ReferenceRuns(run, _restored);
        if ((run.Obstacle = references.AddOwn()) is not null)
        {
            return;
        }

        RequestOutcome usual = WithoutSetUp(run.References[0].First);
        bool hasOwnReferences = _restored is { Repeats: true, IsDamaged: false };
        _pairs = new PartnerSearch(run, _restored, copies, usual).FindPairs();
        var selection = new TrialSelection(usual)
        {
            Plan = run.Plan with { References = [.. run.References] },
            Pairs = _pairs,
            Report = run.Gaps.Add,
        };
        Plan(() => [.. run.Plan.Derived.Where(static trial => !trial.UsesReplica), .. TrialList.WithOneHost(selection)]);
        if (!run.Plan.AddsPartners && Caller.Unsimulated(() => TrialList.WithNewHosts(selection)) is not [])
        {
            run.Remaining.Add(RequestTrial.IdleRestart);
        }

        if (run.Plan.State is null && hasOwnReferences)
        {
            PlanProbes(selection, references.UsesLocalTime);
        }

        if (!run.Plan.OmitsTrials)
        {
            run.Calls.Origins.KnowsLoops = run.Plan.Shortcuts.HasFlag(Shortcuts.FewerHooks);
            TryRemaining(selection);
        }
    }

    private static Stage StageOf(RequestTrial trial) => trial switch
    {
        { IsProbe: true, State.Kind: StateKind.Later } => Stage.PassingTime,
        { Kind.ReplacesHost: true } => Stage.Restarts,
        { UsesReplica: true } => Stage.Replicas,
        { IsProbe: true } => Stage.Probes,
        { IsShared: true } => Stage.FaultsOfWorkers,
        _ => Stage.Requests,
    };

    private RequestTrial[] NewAmong(Func<IEnumerable<RequestTrial>> list) =>
        Caller.Unsimulated(() => list().Except(Known).Where(trial => trial.Partner is not null || !run.Plan.AddsPartners).ToArray());

    private void Plan(Func<IEnumerable<RequestTrial>> list)
    {
        foreach (RequestTrial trial in NewAmong(list))
        {
            if (NeedsOwnRun(trial))
            {
                // The search gives a run to each trial that is reported as not injected.
                run.Trials.Add(new TrialResult(trial, run.References[0].First));
            }
            else
            {
                run.Remaining.Insert(run.Remaining.FindLastIndex(earlier => StageOf(earlier) <= StageOf(trial)) + 1, trial);
            }
        }
    }

    // Neither the date nor the memory of the host can be restored. No check has shown that a second host of a reader keeps the database.
    private bool NeedsOwnRun(RequestTrial trial) => trial.State?.Kind is StateKind.ClocksForward or StateKind.ClocksBack
        || trial is { EndsWithRead: true, UsesReplica: true }
        || _pairs.Exists(pair => pair.NeedsOwnRuns && pair.AreActorsOf(trial));

    private void TryRemaining(TrialSelection selection)
    {
        long lastStep = run.Plan.StepBudget is { } budget ? run.World.Scheduler.Steps + budget : long.MaxValue;
        while (!_restored.IsDamaged && run.World.Scheduler.Steps <= lastStep && run.Remaining is [var next, ..])
        {
            if (next == RequestTrial.IdleRestart)
            {
                PlanHostTrials(selection);
                continue;
            }

            TrialResult result = trials.Execute(next);
            TrialResult? standstill = _further.FindStandstill(result);
            _restored.CleanUp(result);
            _restored.IsDamaged |= standstill is { IsInjected: true } || copies.HasHostStopped;

            // The token of the request may have expired, or an earlier trial may have left a lock in a cache.
            if (IsRefusedWithoutFault(result))
            {
                return;
            }

            if (next is { IsProbe: true, State: { Kind: StateKind.Later } state }
                && Caller.Unsimulated(() => _states!.TakesOtherPath(result.First, state)))
            {
                result = result with { FoundState = state };
            }

            run.Trials.AddRange(standstill is null ? [result] : [result, standstill]);
            run.Remaining.RemoveAt(0);
            Plan(() => TrialList.After(result, Known, run.Gaps.Add));
        }
    }

    private bool IsRefusedWithoutFault(TrialResult result)
    {
        bool hadNoFault = result.Trial.Kind is not UndisturbedTrial && (!result.IsInjected || result.Trial.Call is []);
        bool mayBeWorn = run.Trials.Count > 0 && !copies.Hosts.HasFailed && _restored.Repeats;
        return hadNoFault && mayBeWorn && !Statuses.IsSuccess(result.First.Status);
    }

    private void PlanProbes(TrialSelection selection, bool usesLocalTime)
    {
        if (!selection.Usual.HasEffect && selection.Usual.CallsOf(CallOwners.Request) is [])
        {
            return;
        }

        int? fresh = _pairs.Find(pair => pair.Overlaps && run.Plan.RoleOf(pair.Partner) == PartnerRole.FreshCopy)?.Partner;
        StateChoice states = _states = Caller.Unsimulated(() =>
            new StateChoice(new(selection.Plan, partner: null), fresh is null ? null : new(selection.Plan, fresh), run.Gaps.Add));
        int processor = run.Session.Process.Processor;
        Plan(() => states.Boundaries().Concat(states.BeyondLimits(run.EarlierCalls))
            .Concat(states.AfterLifetimes(_restored.Lifetimes, CoreLibrary.DurationsOfTimers(processor))).Select(states.ProbeOf));
        if (usesLocalTime && !run.Plan.OmitsTrials)
        {
            Plan(() => states.AcrossClockChanges(run.Settling).Select(states.ProbeOf));
        }
    }

    private void PlanHostTrials(TrialSelection selection)
    {
        RequestTrial[] list = NewAmong(() =>
            TrialList.WithNewHosts(selection with { Earlier = [.. run.Plan.Earlier, .. run.Trials] }).Concat(run.Plan.Derived));
        if (list is [])
        {
            run.Remaining.RemoveAt(0);
            return;
        }

        if ((run.Plan.DefersHosts && run.Trials is not []) || IsRefusedWithoutFault(_restored.Try(new RequestTrial(Reference.Once))))
        {
            _restored.IsDamaged = true;
            return;
        }

        // If a new host ends the process, or destroys the database, no further run should try that again.
        RequestTrial[] rest = [.. run.Remaining.Skip(1)];
        run.Remaining.Clear();
        var check = new NewHostCheck(run, copies.Hosts, _restored.Try);
        if (check.Execute() is not { } restart)
        {
            Plan(() => copies.Hosts.Starts == 0 ? rest : []);
            return;
        }

        if (run.Plan.State is null && !run.Plan.Skipped.Contains(restart.Trial))
        {
            run.Trials.Add(restart);
        }

        list = Array.FindAll(list, trial => !trial.Kind.QueuesSecondCopy || check.AllowsBacklog(trial));
        Plan(() => [.. list, .. TrialList.WithStartingHost(selection, restart.First), .. rest]);
    }

    // A document store creates its tables at their first use. Each fault of those calls would need a run of its own.
    private RequestOutcome WithoutSetUp(RequestOutcome first)
    {
        RequestOutcome later = run.References.ElementAtOrDefault(1)?.First ?? first;
        bool IsLasting(ObservedCall call) => later.HasCall(call.Name) || !TableNames.ConcernsSchema(call);
        return first with { Calls = Caller.Unsimulated(() => first.Calls.Where(IsLasting).ToArray()) };
    }
}
