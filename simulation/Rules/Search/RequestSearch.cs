using SimGraph.Rules.Coverage;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

// A request is screened again for each separate pass, after a trial that has damaged the host, and in each further state that a trial
// finds, such as the last item in stock. StateProgress knows what remains to be screened, and Confirmations has the suspects.

/// <summary>The part of a <see cref="TrialSearch"/> that concerns one request. It has one run at a time.</summary>
internal sealed class RequestSearch
{
    // A run that the deadline stops has no result. So an expensive request is screened in parts, each twice as large as the one before.
    // They are measured in steps, because a run must not depend on the speed of the machine.
    private const long FirstStepBudget = 60_000;

    private readonly RequestTargets _others;
    private readonly TrialSearchOptions _options;
    private readonly Confirmations _confirmations;
    private readonly RequestMessage? _rival;
    private readonly List<StateProgress> _states = [];
    private readonly List<Pass> _runs = [];
    private IReadOnlyList<string> _tests;
    private PartnerChoice? _partners;
    private HostSurvey? _survey;
    private bool _hasReferences;
    private bool _hasErrorInBatch;

    /// <param name="target">The request.</param>
    /// <param name="others">The requests among which it finds its partners.</param>
    /// <param name="options">The options of the whole search.</param>
    public RequestSearch(RequestTarget target, RequestTargets others, TrialSearchOptions options)
    {
        (Target, _others, _options, _tests) = (target, others, options, [target.Test.Name]);
        Log = new TrialLog(target.Request.Route);
        _confirmations = new Confirmations(Log, target.Test.IsFile);
        (Rank, _rival) = (RunOrder.RankOf(target, options), others.RivalOf(target));
        RequestPlan plan = target.ToPlan() with { AcceptedTables = options.AcceptedTables, Shortcuts = options.Shortcuts };
        AddState(_rival is null ? plan : plan with { Partners = [_rival], HasRival = true });
    }

    public RequestTarget Target { get; }

    public RequestRank Rank { get; }

    public TrialLog Log { get; }

    public bool IsRunning { get; private set; }

    /// <summary>What it does on behalf of all requests if it owns that work; null until a screening has listed that.</summary>
    public SharedWork? Shared { get => field ?? (_states[0].Due is null ? SharedWork.None : null); private set; }

    public bool SuspectsError => (_hasErrorInBatch && !_hasReferences && !Log.IsFinished)
        || _confirmations.Open.Any(static suspect => suspect.Expected is { IsError: true });

    public ScreenJob JobOfBatch => _states[0].JobFor(Pass.First);

    private bool OmitsTrials { get; init; }

    public int RunsIn(Pass pass) => _runs.Count(one => one == pass);

    /// <summary>Returns a cheaper search of the same request, which ends when it knows <see cref="Shared"/>.</summary>
    public RequestSearch WithoutTrials() => new(Target, _others, _options) { OmitsTrials = true };

    /// <summary>Returns the run of a suspect; null if the pass has none.</summary>
    public SearchRun? Confirm(Pass pass)
    {
        SearchRun? run = _confirmations.Next(pass, _tests);
        UpdateLog();
        return run is null ? null : Begin(run, pass, _confirmations.Continue);
    }

    /// <summary>Returns its next screening; null if the pass has no trials left.</summary>
    /// <param name="pass">The pass.</param>
    /// <param name="shared">What another search does.</param>
    public SearchRun? Screen(Pass pass, SharedWork shared)
    {
        if (_states.Find(one => one.Due <= pass) is not { } state)
        {
            return null;
        }

        Pass screened = OmitsTrials ? Pass.None : pass;
        if (screened != Pass.First && _partners is null)
        {
            _partners = _others.PartnersOf(Target);

            // Trials refer to their partner by its position, so the competing request of a generated file stays the first partner.
            RequestMessage[] messages = _rival is null ? [.. _partners.Messages]
                : [_rival, .. _partners.Messages.Where(one => (one.Route, one.Role) != (_rival.Route, _rival.Role))];
            RequestPlan plan = state.Job.Plan with { Partners = messages };
            state.Job = state.Job with { Plan = plan, Skipped = [.. state.Job.Skipped, .. shared.Trials], Survey = shared.Survey };
        }

        var run = new SearchRun(_tests, state.JobFor(screened));
        return Begin(run, pass, () => OnScreened(state, run));
    }

    /// <summary>Waits for a batch that has its <see cref="JobOfBatch"/>.</summary>
    /// <param name="batch">The run.</param>
    /// <param name="report">Returns the report of its item, when the run has ended.</param>
    public void Join(SearchRun batch, Func<ScreenReport?> report) => Begin(batch, Pass.None, () => TakeFirstPass(report()));

    /// <summary>Takes the report of a first pass on a shared host. If that is of no use, the request gets the pass alone.</summary>
    public void TakeFirstPass(ScreenReport? report)
    {
        if (report is not { Obstacle: null, References: [{ First: var usual }, _, ..] } || !report.Planned.Any())
        {
            return;
        }

        RequestPlan plan = JobOfBatch.Plan with { References = report.References };
        var judge = new RequestJudge(plan);
        bool isSameRequest = Target.IsRepeatedBy(usual) && Target.SharesTablesWith(usual) && !Target.LacksWrites(usual.Calls);
        if (!isSameRequest || !judge.Expected.Repeats || usual.HasUnknownRows)
        {
            return;
        }

        (TrialResult Result, Suspect? Suspect)[] judged = [.. report.Trials.Select(one => (one, Suspect.Of(one, judge.Judge(one), judge)))];
        Suspect[] errors = [.. judged.Select(static one => one.Suspect).OfType<Suspect>().Where(static one => one.Pass == Pass.First)];

        // An overlap with the competing request of a generated file may end differently on a host of its own, so it is repeated there.
        IEnumerable<TrialResult> passed = from one in judged where one.Suspect is null select one.Result;
        TrialResult[] cleared = [.. passed.Where(result => result.Trial.Partner is null && !HasStandstill(result.Trial))];
        Array.ForEach(cleared, result => Log.Count(result, plan, verdict: null, isDecided: true));
        _hasErrorInBatch = errors is not [];
        _states[0].ContinueAfterBatch(report, cleared, errors);
        UpdateLog();

        // A worker that has ended is reported as a second trial. That trial can be found again only by repeating the first.
        bool HasStandstill(RequestTrial trial) => report.Trials.Count(other => other.Trial with { FurtherRequest = default } == trial) > 1;
    }

    // A query that changes nothing and fills no cache has no use for partners, so it lacks none.
    private static bool UsesPartners(IEnumerable<RequestTrial> trials) =>
        trials.Any(static trial => trial is { Kind: OverlapTrial, Partner: null } or { EndsWithRead: true });

    private void AddState(RequestPlan plan) =>
        _states.Add(new StateProgress(new ScreenJob(plan) { StepBudget = _options.HasDeadline ? FirstStepBudget : null }, Log));

    private SearchRun Begin(SearchRun run, Pass pass, Action onResult)
    {
        IsRunning = true;
        _runs.Add(pass);
        run.Completed += () =>
        {
            IsRunning = false;
            Log.NoteReuse(run);
            onResult();
            UpdateLog();
        };
        return run;
    }

    private void UpdateLog()
    {
        Pass? due = _states.Select(static state => state.Due).Concat(_confirmations.Open.Select(static one => (Pass?)one.Pass)).Min();
        Log.FinishedPass = due is { } pass ? pass - 1 : Pass.Last;
    }

    private void OnScreened(StateProgress state, SearchRun run)
    {
        CoverageGap? obstacle = ObstacleOf(run);
        if (obstacle is not null && !_hasReferences && ChooseOtherSetUp(state))
        {
            return;
        }

        Log.Add(run.Result.Report?.Gaps ?? []);
        if (obstacle is not null)
        {
            Log.Add(obstacle);
            Log.HasGivenUp |= state == _states[0];
            state.Abandon();
            return;
        }

        var report = (ScreenReport)run.Result.Report!;
        (_hasReferences, _survey) = (true, _survey ?? report.Idle.Survey);
        if (_partners is not null)
        {
            Log.Add(UsesPartners(report.Planned.Concat(Log.Tried)) ? _partners.Gaps : []);
            Shared ??= new SharedWork([.. report.Planned.Where(static trial => trial.IsShared)], _survey);
        }

        if (OmitsTrials)
        {
            state.Abandon();
            return;
        }

        TakeTrials(state, run, report);
    }

    private void TakeTrials(StateProgress state, SearchRun run, ScreenReport report)
    {
        RequestPlan plan = run.Job.Plan with { Settling = report.Idle.Settling, Cooldown = report.Cooldown };
        plan = report.FreshCopy is { } copy ? plan with { Partners = [.. plan.Partners, copy] } : plan;
        state.Job = state.Job with { Plan = plan };

        // The shortest lifetime after which the request takes another path stands for the longer ones.
        IEnumerable<TrialState> found = report.Trials.Select(static one => one.FoundState).OfType<TrialState>();
        foreach (TrialState further in found.Where(one => !_states.Exists(known => known.Job.Plan.State?.Kind == one.Kind)))
        {
            AddState(plan with { State = further });
        }

        RequestPlan screened = plan with { References = report.References };
        List<Suspect> suspects = Judge(screened, report);
        RequestTrial[] unscreened = state.Continue(run, report, suspects);
        _confirmations.Add(
            [.. unscreened.Select(trial => Suspect.Of(trial, screened)), .. suspects], state.Job.Skipped.Concat(report.Planned));
    }

    private List<Suspect> Judge(RequestPlan screened, ScreenReport report)
    {
        var judge = new RequestJudge(screened);
        foreach (int? partner in report.References.Select(static one => one.Trial.Partner).Distinct())
        {
            Log.AddOmissions(judge.ExpectationOf(partner), report.Idle.Changes);
        }

        List<Suspect> suspects = [];
        foreach (TrialResult result in report.Trials)
        {
            RequestVerdict? verdict = judge.Judge(result);
            Suspect? suspect = Suspect.Of(result, verdict, judge);
            suspects.AddRange(suspect is null ? [] : [suspect]);
            if (result.IsInjected)
            {
                Log.Count(result, screened, verdict, isDecided: suspect is null);
            }
        }

        return suspects;
    }

    /// <summary>A test may need the rows of earlier tests, and a handler what its test has put into the scope.</summary>
    /// <returns>Whether the next screening differs.</returns>
    private bool ChooseOtherSetUp(StateProgress state)
    {
        if (_tests is [var test] && Target.Test.Predecessors is [_, ..] predecessors)
        {
            _tests = [.. predecessors, test];
            return true;
        }

        if (state.Job.Plan is { IsHandler: true, IsDirect: false } plan)
        {
            state.Job = state.Job with { Plan = plan with { IsDirect = true } };
            return true;
        }

        return false;
    }

    private CoverageGap? ObstacleOf(SearchRun screening)
    {
        var report = screening.Result.Report as ScreenReport;
        if (report is not { Obstacle: null, References: [var first, ..] } || !Target.IsRepeatedBy(first.First))
        {
            return report?.Obstacle ?? screening.Gap;
        }

        // A run that has ended during its references has planned nothing, although trials may remain.
        bool needsNoTrials = Target.Request.Calls is [] || ((ScreenJob)screening.Job).Skipped.Any(static trial => !trial.IsShared)
            || Log.Tried.Count > 0;
        if (report.Planned.Any() || (needsNoTrials && screening.Result.HasPassed))
        {
            return null;
        }

        return screening.Result.HasPassed && report.Gaps is [var reason, ..] ? reason : screening.Gap;
    }
}
