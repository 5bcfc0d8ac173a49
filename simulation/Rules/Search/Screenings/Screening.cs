using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Screenings;

// A run that starts servers, a schema and a host costs as much as dozens of requests. So one run holds the test's request, tries each fault
// on a copy, and restores the rows in between. Caches and locks are not restored, so each suspect is confirmed in a run of its own. A
// request is held at each of its calls, because two copies that merely start together show fewer races.
//
// Each result may add further trials, such as the next order, and an error postpones the trials that would probably repeat it.

/// <summary>Executes a <see cref="ScreenJob"/>: the references of a request, and then its trials of one pass.</summary>
internal sealed class Screening(ScreenJob job, IApplication application)
{
    private readonly RestoredTrials _trials = new(application, job.Plan);
    private readonly TrialQueue _queue = new(job);
    private List<ActorPair> _pairs = [];
    private StateChoice? _states;
    private CoverageGap? _obstacle;
    private bool _isRefused;

    /// <summary>Whether the host is unfit for a further request.</summary>
    public bool IsDamaged => _trials.IsDamaged || _isRefused;

    /// <summary>Whether a trial has looked like an error. It is known only if the job has <see cref="ScreenJob.TrustsSuspects"/>.</summary>
    public bool SuspectsError { get; private set; }

    private RequestJudge Judge => field ??= new(_trials.Plan);

    private RequestOutcome Usual => field ??= WithoutSetUp(_trials.References[0].First);

    private TrialSelection Selection => new(Usual)
    {
        Plan = _trials.Plan,
        Pairs = _pairs,
        Report = application.Gaps.Add,
        Earlier = [.. job.Earlier, .. _queue.Cleared, .. _queue.Results.Select(EarlierTrial.Of)],
    };

    public void Execute()
    {
        _obstacle = application.Enter(job.Plan.State) ? new ReferenceRuns(application, _trials).AddOwn() : RequestGaps.StateNotReached;
        if (_obstacle is not null)
        {
            return;
        }

        if (job.Plan.IsDirect)
        {
            Plan(TrialList.OfDirectCall(Usual));
            return;
        }

        PlanTrials();
        long lastStep = job.StepBudget is { } budget ? application.Status.Steps + budget : long.MaxValue;
        while (!IsDamaged && application.Status.Steps <= lastStep && _queue.Next is { } next)
        {
            if (next == RequestTrial.IdleRestart)
            {
                PlanHostTrials();
            }
            else
            {
                Try(next);
            }
        }
    }

    /// <summary>Returns the results so far. A trial may end the process, so <see cref="Execute"/> need not have returned.</summary>
    public ScreenReport Report() => new()
    {
        References = _trials.References,
        Trials = _queue.Results,
        Cleared = _queue.Cleared,
        NeedOwnRuns = _queue.NeedOwnRuns,
        Remaining = _queue.Waiting,
        EndedAt = _queue.Next,
        FreshCopy = _trials.FreshCopy,
        Obstacle = _obstacle,
        Cooldown = _trials.Plan.Cooldown,
        Idle = application.Idle,
        Gaps = application.Gaps.All,
    };

    private void PlanTrials()
    {
        bool hasOwnReferences = _trials is { Repeats: true, IsDamaged: false };
        var partners = new PartnerSearch(application, _trials, Usual, checksCaches: job.Pass != Pass.None);
        _pairs = job.Pass == Pass.First ? partners.FindPairsByRows() : partners.FindPairs();

        Plan([.. job.Derived.Where(static trial => !trial.UsesReplica), .. TrialList.WithOneHost(Selection)]);
        if (job.Batch is { } batch && batch.AppliesTo(Report()))
        {
            _queue.Skip(batch.Cleared);
            Plan(batch.Derived);
        }

        if (job.Pass <= Pass.First)
        {
            return;
        }

        // This entry stands for all trials with new hosts. They are selected when it is reached, from the results until then.
        if (TrialList.WithNewHosts(Selection) is not [] || job.Derived.Any(static trial => trial.UsesReplica))
        {
            _queue.Add(new PlannedTrial(RequestTrial.IdleRestart, Pass.Second));
        }

        if (job.Plan.State is null && hasOwnReferences)
        {
            PlanStateTrials();
        }
    }

    private void Try(RequestTrial trial)
    {
        (TrialResult result, TrialResult? standstill) = _trials.TryWithWorkers(trial);

        // The trial stays in the queue. The next screening has a new host, and if that refuses it too, it gets a run of its own.
        _isRefused = _trials.IsRateLimited || IsRefusedWithoutFault(result);
        if (_isRefused)
        {
            return;
        }

        if (trial is { SeeksState: true, State: { Kind: StateKind.Later } state } && _states!.TakesOtherPath(result.First, state))
        {
            result = result with { FoundState = state };
        }

        _queue.Remove(trial);
        _queue.Results.AddRange(standstill is null ? [result] : [result, standstill]);
        if (job is { TrustsSuspects: true, Pass: not Pass.Last } && Judge.Judge(result) is { IsError: true })
        {
            SuspectsError = true;
            _queue.PostponeRepetitionsOf(trial);
        }

        Plan(TrialList.After(result, _queue.Known, application.Gaps.Add));
    }

    private void Plan(IEnumerable<RequestTrial> trials)
    {
        foreach (RequestTrial trial in NewAmong(trials))
        {
            if (NeedsOwnRun(trial))
            {
                _queue.NeedOwnRuns.Add(trial);
            }
            else
            {
                _queue.Add(PlannedTrial.Of(trial, Usual, job.Plan.HasRival));
            }
        }
    }

    private RequestTrial[] NewAmong(IEnumerable<RequestTrial> trials)
    {
        ILookup<bool, RequestTrial> isSupported = trials.Except(_queue.Known).ToLookup(application.Supports);
        foreach (RequestTrial unsupported in isSupported[false])
        {
            application.Gaps.Add(RequestGaps.Unsupported(TrialText.TitleOf(unsupported)));
        }

        return [.. isSupported[true]];
    }

    // A direct request has no copies. Neither the date nor the memory of the host can be restored. No check has shown that a second host
    // of a reader keeps the database.
    private bool NeedsOwnRun(RequestTrial trial) => job.Plan.IsDirect
        || trial.State is { ChangesClocks: true }
        || trial is { EndsWithRead: true, UsesReplica: true }
        || _pairs.Exists(pair => pair.NeedsOwnRuns && pair.AreActorsOf(trial));

    // The token of the request may have expired, or an earlier trial may have left a lock in a cache.
    private bool IsRefusedWithoutFault(TrialResult result)
    {
        bool hadNoFault = result.Trial.Kind is not UndisturbedTrial && (!result.IsInjected || result.Trial.Call is []);
        bool mayBeWorn = _queue.Results is not [] && !application.Status.HasNewHostFailed && _trials.Repeats;
        return hadNoFault && mayBeWorn && !Statuses.IsSuccess(result.First.Status);
    }

    private void PlanStateTrials()
    {
        if (!Usual.HasEffect && Usual.CallsOf(CallOwners.Request) is [])
        {
            return;
        }

        RequestPlan plan = _trials.Plan;
        IEnumerable<int?> others =
            from pair in _pairs
            where pair is { Overlaps: true, Partner: { } index } && plan.Partners[index].Route == plan.Route
            let isFresh = plan.RoleOf(pair.Partner) == PartnerRole.FreshCopy
            where isFresh || !Judge.Expected.Orders.Any(Judge.Expected.AcceptsSecond)
            orderby !isFresh
            select pair.Partner;
        Expectation? second = others.Select(partner => Judge.ExpectationOf(partner)).FirstOrDefault();
        StateHints hints = application.ReadHints();
        _states = new StateChoice(Judge.Expected, second, application.Gaps.Add);
        TrialState[] states =
        [
            .. _states.Boundaries(application.Request),
            .. _states.BeyondLimits(hints.EarlierCalls),
            .. _states.AfterLifetimes(hints.Lifetimes, hints.Timers),
            .. hints.UsesLocalTime ? _states.AcrossClockChanges(application.Idle.Settling) : [],
        ];
        Plan(states.Select(_states.TrialOf));
    }

    private void PlanHostTrials()
    {
        RequestTrial[] list = NewAmong(TrialList.WithNewHosts(Selection).Concat(job.Derived));
        if (!list.Any(trial => _queue.IsDue(PlannedTrial.Of(trial, Usual, job.Plan.HasRival))))
        {
            _queue.Remove(RequestTrial.IdleRestart);
            Plan(list);
            return;
        }

        _isRefused = IsRefusedWithoutFault(_trials.Try(new RequestTrial(Reference.Once)));
        if (_isRefused)
        {
            return;
        }

        // If a new host ends the process, or destroys the database, no further run should try that again.
        _queue.Remove(RequestTrial.IdleRestart);
        RequestTrial[] rest = _queue.TakeDue();
        var check = new NewHostCheck(application, _trials);
        if (check.Execute() is not { } restart)
        {
            Plan(application.Status.NewHosts == 0 ? rest : []);
            return;
        }

        if (job.Plan.State is null && !job.Skipped.Contains(restart.Trial))
        {
            _queue.Results.Add(restart);
        }

        list = Array.FindAll(list, trial => !trial.Kind.QueuesSecondCopy || check.AllowsBacklog(trial));
        Plan([.. list, .. TrialList.WithStartingHost(Selection, restart.First), .. rest]);
    }

    // A document store creates its tables at their first use. Each fault of those calls would need a run of its own.
    private RequestOutcome WithoutSetUp(RequestOutcome first)
    {
        RequestOutcome later = _trials.References.ElementAtOrDefault(1)?.First ?? first;
        return first with { Calls = [.. first.Calls.Where(call => later.HasCall(call.Name) || !TableNames.ConcernsSchema(call))] };
    }
}
