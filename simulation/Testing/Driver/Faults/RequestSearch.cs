using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Rules;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Model;

namespace SimGraph.Hosting.Testing.Driver.Faults;

// With --time, trials begin as soon as a passing test has sent a request, and get at least half of the time while any are waiting. A run
// that the limit stops has no result, so a request with expensive trials is screened in several runs, each with twice the budget of the
// one before. Without --time, every machine must select the same requests. So only the routes of the first test with a request begin
// early, and only in a suite of more than 32 tests.

/// <summary>
/// The way from the requests of tests to findings:
/// <list type="number">
/// <item>Select the distinct requests, which <see cref="RequestTargets"/> does.</item>
/// <item><see cref="Screen"/> all trials of a request in one run, which is cheap but restores only the rows in between.</item>
/// <item><see cref="Confirm"/> each suspicious trial in a run of its own, which alone can be a finding.</item>
/// <item>Explain the confirmed trials of all requests by the fewest causes, which the campaign does in <c>RequestCauses</c>.</item>
/// </list>
/// If screening finds a further state, such as the last item in stock, steps 2 and 3 are repeated from there.
/// A search executes nothing itself. It yields one run at a time, and continues when that has its result.
/// </summary>
internal sealed class RequestSearch(RequestTarget target, PartnerChoice partners, RequestPlan settings)
{
    private const int ScreeningsMax = 16;
    private const int AttemptsPerCause = 3;
    private const int FirstTrialsMin = 3;

    private readonly List<(string Cause, bool IsError)> _attempts = [];
    private readonly List<RequestPlan> _states = [];

    // For each state that has had all of its trials: the plan that would continue there.
    private readonly List<RequestPlan> _continuations = [];
    private TestMethod[] _tests = [target.Test];
    private PartnerChoice? _latestPartners;
    private int _screenings;
    private int _screenedStates;
    private bool _hasLackedWriter;

    public RequestTarget Target => target;

    public TrialLog Log { get; } = new(target.Request.Route);

    /// <summary>The trials of background work that its first screening has planned; null until that is known.</summary>
    public IReadOnlyList<RequestTrial>? Background { get; private set; }

    /// <summary>The survey of its first screening. It is known together with <see cref="Background"/>.</summary>
    public HostSurvey? Survey { get; private set; }

    /// <summary>0 while its next run is one of the most promising: the first screening, and the confirmations of its errors.</summary>
    public int Depth { get; private set; }

    /// <summary>See <see cref="RequestPlan.DefersHosts"/>.</summary>
    public bool DefersHosts { get; set; }

    private bool OmitsTrials { get; init; }

    /// <summary>Whether tests that have run after its beginning have shown partners that it has not tried.</summary>
    public bool HasNewPartners => _continuations.Exists(plan => NewPartners(plan).Any());

    /// <summary>Notes the partners after the last test has run. The next call of <see cref="Screen"/> tries the new ones.</summary>
    public void Offer(PartnerChoice latest)
    {
        _latestPartners = latest;
        Log.Add(UsesPartners(Log.Tried) ? latest.Gaps : []);
    }

    /// <summary>Returns a cheaper search of the same request, which is of use only until it knows the <see cref="Background"/>.</summary>
    public RequestSearch WithoutTrials() => new(target, partners, settings) { OmitsTrials = true };

    /// <summary>Screens again after each trial that has damaged the process, and confirms the suspects in between.</summary>
    /// <param name="skipped">The trials that another search has.</param>
    /// <param name="survey">The survey of that search.</param>
    public IEnumerable<TrialRun> Screen(IReadOnlyList<RequestTrial> skipped, HostSurvey? survey = null)
    {
        IEnumerable<RequestPlan> continued =
            from plan in _continuations
            where NewPartners(plan).Any()
            select plan with { Partners = [.. plan.Partners, .. NewPartners(plan)], AddsPartners = true };
        _states.AddRange(_states is [] ? [FirstPlan() with { Skipped = skipped, Survey = survey }] : continued);
        _continuations.Clear();
        while (_screenedStates < _states.Count)
        {
            foreach (TrialRun run in ScreenState(_states[_screenedStates++]))
            {
                yield return run;
                Log.NoteReuse(run.Result);
            }
        }

        Background ??= [];
        Log.IsFinished = true;
    }

    // Another user can disturb any request, but a writer only one that changes rows or fills a cache.
    private IEnumerable<RequestMessage> NewPartners(RequestPlan plan) => (_latestPartners?.Messages ?? [])
        .Where(one => !plan.Partners.Any(known => (known.Route, known.Role) == (one.Route, one.Role)))
        .Where(one => one.Role == PartnerRole.OtherUser || UsesPartners(plan.Skipped) || _hasLackedWriter);

    private IEnumerable<TrialRun> ScreenState(RequestPlan? plan)
    {
        for (int round = 1; plan is not null; round++)
        {
            bool isFirst = ++_screenings == 1;
            Depth = DepthOf(isPromising: true);
            var screening = new TrialRun(_tests, plan);
            yield return screening;
            if (isFirst && ObstacleOf(screening.Result) is not null && target.Predecessors is not [])
            {
                _tests = [.. target.Predecessors, target.Test];
                yield return screening = new TrialRun(_tests, plan);
            }

            // A handler may need what its test has put into the scope.
            if (isFirst && plan.IsHandler && ObstacleOf(screening.Result) is not null)
            {
                yield return screening = new TrialRun(_tests, plan = plan with { IsDirect = true });
            }

            Log.Add(screening.Result.Requests?.Gaps ?? []);
            if (ObstacleOf(screening.Result) is { } obstacle)
            {
                Log.Add(obstacle);
                break;
            }

            RequestReport report = screening.Result.Requests!;
            plan = report.FreshCopy is { } copy ? plan with { Partners = [.. plan.Partners, copy] } : plan;
            Log.Add(UsesPartners(PlannedIn(report)) ? (_latestPartners ?? partners).Gaps : []);
            _hasLackedWriter |= report.Gaps.Contains(RequestGaps.CacheNotChecked);
            Survey ??= report.Survey;
            Background ??= [.. PlannedIn(report).Where(static one => one.IsShared)];
            AddStates(plan, report);
            RequestTrial[] unscreened = [.. Unscreenable(screening, round)];
            foreach (TrialRun run in ConfirmAll(plan, report, unscreened))
            {
                yield return run;
            }

            RequestPlan next = NextPlan(plan, report, unscreened);
            plan = unscreened.Length < report.Remaining.Count ? next : null;
            _continuations.AddRange(plan is null ? [next with { Earlier = [] }] : []);
        }
    }

    // The shortest lifetime after which the request takes another path stands for the longer ones.
    private void AddStates(RequestPlan plan, RequestReport report)
    {
        foreach (TrialState found in report.Trials.Select(static one => one.FoundState).OfType<TrialState>())
        {
            if (!_states.Exists(known => known.State?.Kind == found.Kind))
            {
                _states.Add(FirstPlan() with { State = found, Partners = plan.Partners, Settling = report.Settling });
            }
        }
    }

    private IEnumerable<TrialRun> ConfirmAll(RequestPlan plan, RequestReport report, RequestTrial[] unscreened)
    {
        HashSet<RequestTrial> known = [.. plan.Skipped, .. PlannedIn(report)];
        Queue<Suspect> suspects = new([.. Judge(plan, report), .. unscreened.Select(SuspectOf)]);
        int begun = 0;
        while (suspects.TryDequeue(out Suspect? suspect))
        {
            if (!IsWorthARun(suspect))
            {
                continue;
            }

            // A direct request has had no trial so far.
            Depth = DepthOf(isPromising: suspect.Expected is { IsError: true } || (report.Trials is [] && begun++ < FirstTrialsMin));
            bool wasScreened = Log.Tried.Contains(suspect.Plan.Trial);
            foreach (TrialRun run in Confirm(suspect))
            {
                yield return run;

                // Screening derives the further orders only from the trials that it has executed itself.
                TrialResult? result = wasScreened ? null : run.Result.Requests?.Trials.ElementAtOrDefault(0);
                foreach (RequestTrial further in result is null ? [] : TrialList.After(result, known, gap => Log.Add(gap)))
                {
                    if (known.Add(further))
                    {
                        suspects.Enqueue(SuspectOf(further));
                    }
                }
            }
        }

        Suspect SuspectOf(RequestTrial trial) => new(plan.Confirming(trial, report));
    }

    private int DepthOf(bool isPromising) => (2 * (_screenings - 1)) + (isPromising ? 0 : 1);

    // A query that changes nothing and fills no cache has no use for partners, so it lacks none.
    private static bool UsesPartners(IEnumerable<RequestTrial> trials) =>
        trials.Any(static trial => trial is { Kind: OverlapTrial, Partner: null } or { EndsWithRead: true });

    private static IEnumerable<RequestTrial> PlannedIn(RequestReport report) =>
        report.Trials.Select(static one => one.Trial).Concat(report.Remaining);

    private static RequestPlan NextPlan(RequestPlan plan, RequestReport report, RequestTrial[] unscreened) => plan with
    {
        Skipped = [.. plan.Skipped, .. report.Trials.Select(static one => one.Trial), .. unscreened],
        Derived = [.. plan.Derived.Union(report.Remaining.Where(static trial => trial.IsDerived))],
        Settling = report.Settling,
        StepBudget = plan.StepBudget * 2,
        DefersHosts = false,
        Earlier = plan.DefersHosts && report.Remaining.ElementAtOrDefault(0) == RequestTrial.IdleRestart ? report.Trials : [],
    };

    private IEnumerable<TrialRun> Confirm(Suspect suspect)
    {
        var own = new TrialRun(_tests, suspect.Plan with { Waits = suspect.Expected is { NeedsTime: true } });
        yield return own;
        if (own.Finding?.Verdict is { } early && !Log.IsConfirmed(early))
        {
            // The run may be the first to show the breach, and so has not yet tried its doubt.
            RequestPlan full = own.Plan with
            {
                Waits = own.Plan.Waits || early.NeedsTime, Retries = own.Plan.Retries || early.NeedsRetry, ReadPeriod = early.ReadPeriod,
            };
            if (full != own.Plan)
            {
                yield return own = new TrialRun(_tests, full);
            }
        }

        Log.Add(own.Result.Requests?.Gaps ?? []);
        if (own.Result.Verdict == TestVerdict.CollectionRace)
        {
            Log.Count(suspect.Plan.Trial!, own.Result.Signature);
            Log.Confirmed.Add(own);
            yield break;
        }

        if (own.Result.Requests?.Trials is not [{ IsInjected: true } observed, ..])
        {
            Log.Add(own.Result.Requests?.Trials is [_, ..] ? RequestGaps.NotInjected : GapOf(own.Result));
            yield break;
        }

        bool isDecided = !own.Result.Requests.Gaps.Contains(RequestGaps.CacheNotChecked);
        Log.Count(observed, own.Plan, own.Finding?.Verdict, isDecided);
        if (suspect.Expected is { } expected && new RequestJudge(own.Plan).Judge(observed with { Later = [] })?.Cause == expected.Cause)
        {
            // Screening was right, whatever the following hour has changed.
            _attempts.Remove((expected.Cause, expected.IsError));
        }

        if (own.Finding?.Verdict is not { } verdict || Log.IsConfirmed(verdict))
        {
            yield break;
        }

        foreach (TrialRun run in AssertionCheck.Conclude(own, Log))
        {
            yield return run;
        }
    }

    /// <summary>Returns the remaining trials that need runs of their own.</summary>
    private static IEnumerable<RequestTrial> Unscreenable(TrialRun screening, int round)
    {
        // If faults damage the process again and again, screening saves nothing.
        RequestReport report = screening.Result.Requests!;
        if (screening.Plan.IsDirect || round == ScreeningsMax)
        {
            return report.Remaining;
        }

        bool wasUnderWay = report.Trials is [] || screening.Result.Verdict is not (TestVerdict.Passed or TestVerdict.Leak);
        return report.Remaining.Take(wasUnderWay ? 1 : 0);
    }

    private RequestPlan FirstPlan() => settings with
    {
        Target = target.Request.Number,
        IsDirect = target.Request.IsDirect,
        IsHandler = target.Request.IsHandler,
        SeesHandlers = !target.Request.IsHttp,
        Route = target.Request.Route,
        OmitsTrials = OmitsTrials,
        DefersHosts = DefersHosts,
        Partners = [.. partners.Messages],
        HasIdempotencyKey = target.Request.Message?.Headers.Any(HttpConversation.IsIdempotencyKey) == true,
        State = target.Request.IsStart ? new(StateKind.BeforeStart) { Call = Seeding.FirstWriteOf(target.Request.Calls)?.Name } : null,
    };

    private CoverageGap? ObstacleOf(TestRunResult screening) => screening.Requests switch
    {
        { Obstacle: { } obstacle } => obstacle,
        { References: [var first, ..] } and not { Trials: [], Remaining: [] } when target.IsRepeatedBy(first.First) => null,
        { References: [var first, ..] }
            when target.IsRepeatedBy(first.First) && (target.Request.Calls is [] || Log.Tried.Count > 0) => null,
        { References: [var first, ..], Gaps: [var reason, ..] } when target.IsRepeatedBy(first.First) && screening.HasPassed => reason,
        _ => GapOf(screening),
    };

    private CoverageGap GapOf(TestRunResult failed) =>
        failed.Message is [] ? RequestGaps.OtherRequest(target.Test.Name) : RequestGaps.RunFailed(target.Test.Name, failed.Message);

    /// <summary>Returns the suspects among the screened trials, the gravest first.</summary>
    private IEnumerable<Suspect> Judge(RequestPlan plan, RequestReport report)
    {
        var judge = new RequestJudge(plan with { References = report.References });
        foreach (int? partner in report.References.Select(static one => one.Trial.Partner).Distinct())
        {
            Log.AddOmissions(judge.ExpectationOf(partner), report.IdleChanges);
        }

        List<Suspect> suspects = [];
        foreach (TrialResult result in report.Trials)
        {
            RequestVerdict? verdict = judge.Judge(result);
            bool retries = verdict is { NeedsRetry: true } || judge.NeedsRetry(result);
            RequestPlan own = plan.Confirming(result.Trial, report) with { Retries = retries };
            if (result.IsInjected)
            {
                Log.Count(result, plan, verdict, isDecided: !own.Retries && !judge.IsIgnored(result));
            }

            // A cache may have answered the copy. And only the assertions of the test can judge a failure that the request has ignored.
            if (verdict is not null || !result.IsInjected || own.Retries || judge.IsIgnored(result))
            {
                // A retry may do harm, and a default in place of a failed read may fail the test.
                bool mayBeWorse = (retries && verdict?.IsError != true) || verdict?.Rule is FallbackValue;
                suspects.Add(new Suspect(own, mayBeWorse ? null : verdict));
            }
        }

        return suspects
            .OrderByDescending(static suspect => suspect.Expected?.Gravity ?? (IsError: false, IsMajor: true, IsLasting: false));
    }

    private bool IsWorthARun(Suspect suspect)
    {
        // Without the checks of screening, a factory that resets the database would be blamed.
        if (suspect is { Expected: null } && suspect.Plan.Trial == RequestTrial.IdleRestart)
        {
            Log.Add(RequestGaps.NewHostFails);
            return false;
        }

        if (suspect.Expected is null && settings.Shortcuts.HasFlag(Shortcuts.OneConfirmation) && IsStaleAlready(suspect.Plan.Trial!))
        {
            Log.OmitsKnownCause = true;
            return false;
        }

        if (suspect.Expected is not { } verdict)
        {
            return true;
        }

        if (Log.IsConfirmed(verdict))
        {
            return false;
        }

        _attempts.Add((verdict.Cause, verdict.IsError));
        if (_attempts.Count(attempt => attempt == _attempts[^1]) > AttemptsPerCause)
        {
            Log.Add(RequestGaps.Unconfirmed);
            return false;
        }

        return true;
    }

    // All orders and faults of a reader and a writer have one rule and one entry, and so can only show one cause. But after
    // a warning, another order may show that the entry never expires.
    private bool IsStaleAlready(RequestTrial trial) => trial is { HasWriter: true, UsesReplica: false } && Log.Confirmed.Exists(run =>
        run.Finding is { Trial.HasWriter: true, Verdict.IsError: true } known && known.Trial.Partner == trial.Partner);

    /// <param name="Plan">The plan of its own run.</param>
    /// <param name="Expected">The verdict of screening; null if only the own run can give one.</param>
    private sealed record Suspect(RequestPlan Plan, RequestVerdict? Expected = null);
}
