using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

// A route may count as checked only if nothing was left out silently. So a search notes here the outcome of each trial, and a gap for
// everything that it could not try or compare. The table of routes in the report is computed from these logs.
/// <summary>What the search of one request has tried, found and left out.</summary>
internal sealed class TrialLog(Route route)
{
    /// <summary>In place of a cause: the trial has neither passed nor failed.</summary>
    public const string Undecided = "undecided";

    // Longer than tokens and the hashes of passwords.
    private const int OpaqueLengthMin = 200;

    private readonly Dictionary<RequestTrial, string?> _causes = [];
    private readonly List<CoverageGap> _gaps = [];
    private readonly List<TriedScope> _scope = [];
    private readonly SortedSet<string> _generated = new(StringComparer.Ordinal);
    private bool _hasNewRun;
    private bool _hasOwnRun;
    private RerunReason? _rerunReason;

    public Route Route => route;

    /// <summary>The last pass whose trials have all been screened, and whose errors have been confirmed.</summary>
    public Pass FinishedPass { get; set; }

    public bool IsFinished => FinishedPass == Pass.Last;

    /// <summary>See <see cref="RouteCoverage.HasGivenUp"/>.</summary>
    public bool HasGivenUp { get; set; }

    /// <summary>Whether trials were left out because they could only have shown a confirmed cause again.</summary>
    public bool OmitsKnownCause { get; set; }

    /// <summary>The trials whose fault was injected.</summary>
    public IReadOnlyCollection<RequestTrial> Tried => _causes.Keys;

    public List<SearchRun> Confirmed { get; } = [];

    /// <summary>The failed <see cref="RealTimeTrials"/>. One may give a test to a finding whose own trial needs the simulator.</summary>
    public List<RequestFinding> FailedInRealTime { get; } = [];

    /// <summary>The tables that any execution has changed.</summary>
    public SortedSet<string> Tables { get; } = new(StringComparer.Ordinal);

    public RouteCoverage Coverage => new(route)
    {
        IsReached = true,
        Trials = _causes.Count,
        FinishedPass = FinishedPass,
        HasGivenUp = HasGivenUp,
        HasNewRun = _hasNewRun,
        RerunReason = _rerunReason,
        Outcomes =
            [.. _causes.Select(static one => new TrialOutcome(TrialText.TitleOf(one.Key), one.Key.IsBackground, one.Value)).Distinct()],
        Gaps = !IsFinished ? [.. _gaps, RequestGaps.Unfinished] : _gaps is [] && !HasFaultedCall ? [RequestGaps.NoCalls] : _gaps,
        Generated = [.. _generated],
        Scope = [.. _scope.Select(tried => tried == TriedScope.AllOrders && LacksOrders ? TriedScope.SomeOrders : tried)],
    };

    private bool HasFaultedCall => Tried.Any(static trial => trial.Kind is not (SlowTaskTrial or UndisturbedTrial));

    // A missing partner, host or comparison leaves the orders of the other actors complete.
    private bool LacksOrders => !IsFinished || OmitsKnownCause || _gaps.Except([CheckLimits.Partners.Gap])
            .Any(static gap => gap is { Kind: GapKind.NotTried or GapKind.Limited, ConcernsHosts: false });

    public int TrialsWith(string cause) => _causes.Values.Count(known => known == cause);

    public bool IsConfirmed(RequestVerdict verdict) => Confirmed.Exists(known => known.Finding?.Verdict.Covers(verdict) == true);

    public bool HasError(string cause) => Confirmed.Exists(known => known.IsError && known.Result.Cause == cause);

    public void Add(params IEnumerable<CoverageGap> gaps) => _gaps.AddRange([.. gaps.Except(_gaps)]);

    public void NoteReuse(SearchRun run)
    {
        // A batch runs again if any of its routes has changed. So it counts only until the request has a run of its own.
        if (!_hasOwnRun && run.Job is not BatchJob)
        {
            (_hasOwnRun, _hasNewRun, _rerunReason) = (true, false, null);
        }

        _hasNewRun |= !run.Result.IsReused;
        _rerunReason = RerunReason.Of(_rerunReason, run.Result.RerunReason);
    }

    public void Count(RequestTrial trial, string? cause) => _causes[trial] = cause;

    public void Count(TrialResult result, RequestPlan plan, RequestVerdict? verdict, bool isDecided)
    {
        if (result.IsVoid)
        {
            return;
        }

        // The run that confirms a trial overrules its screening.
        FailedInRealTime.RemoveAll(known => known.Trial == result.Trial);
        if (verdict is not null && RealTimeTrials.Include(result.Trial))
        {
            FailedInRealTime.Add(new RequestFinding(plan, result, verdict));
        }

        _scope.AddRange([.. TrialScope.Of(result, plan).Except(_scope)]);
        RowChange[] rows = [.. result.Outcomes().SelectMany(static outcome => outcome.Rows)];
        bool hasUnknownRows = rows.Any(static row => row.Kind == RowChangeKind.Unknown);
        Count(result.Trial, verdict?.Cause ?? (isDecided && !hasUnknownRows ? null : Undecided));
        Tables.UnionWith(rows.Select(static row => row.Table));
        bool isExplained = verdict is not null || _gaps.Exists(static gap => gap.Kind is GapKind.Unreadable or GapKind.NotCompared);
        if (!isExplained && hasUnknownRows)
        {
            Add(RequestGaps.UnknownRows);
        }
    }

    /// <summary>Notes all that the comparison with these references leaves out.</summary>
    public void AddOmissions(Expectation expected, IReadOnlyList<IdleChange> idle)
    {
        ObservedCall[] writes = [.. expected.Alone.Calls.Where(static call => call is { Writes: true, Owner: CallOwners.Request })];
        Tables.UnionWith(expected.Alone.Rows.Select(static row => row.Table).Concat(idle.Select(static change => change.Subject)));
        _generated.UnionWith(expected.Reader.GeneratedIn(expected.Alone).Concat(idle.Select(static change => change.Name)));
        AddLimits(expected.Alone);
        Add(from call in expected.Alone.Calls where call.IsReturned select RequestGaps.ReturnedMessage(call.Name));
        if (!expected.Repeats)
        {
            Add(RequestGaps.NotRepeatable);
            return;
        }

        Add(expected.Plan.IsDirect ? [RequestGaps.Direct] : []);
        string[] incidental = Array.FindAll(expected.Reader.Unsteady, name => LogSinks.IsLog(name, expected));
        _generated.UnionWith(incidental.Concat(expected.BookkeepingTables));
        Add(expected.Reader.Unsteady.Except(incidental).Select(RequestGaps.Varies));
        Add(expected.Once.Parts.Where(HidesData).Select(static part => RequestGaps.Varies(part.Name)));
        Add(from pattern in expected.Reader.ComparedKeys.UncertainIn(expected.Alone)
            where !expected.Plan.AcceptedTables.Any(accepted => TableNames.Matches(accepted, pattern))
            select RequestGaps.UncertainKeys(pattern));
        Add(from change in idle
            where writes.Any(call => TableNames.IsWritten(change.Subject, call))
            where !expected.Plan.AcceptedTables.Any(accepted => TableNames.Matches(accepted, change.Subject))
            select RequestGaps.ChangesWhenIdle(change.Name));
    }

    private void AddLimits(RequestOutcome usual)
    {
        IEnumerable<ObservedCall> faultable = usual.Calls.Where(static call => call is { Owner: CallOwners.Request, Faults: not [] });
        if (faultable.CountBy(static call => call.Name).Any(static rounds => rounds.Value > CheckLimits.LoopRounds.Max))
        {
            Add(CheckLimits.LoopRounds.Gap);
        }

        if (usual.Answer.IsCut)
        {
            Add(CheckLimits.AnswerBytes.Gap);
        }
    }

    // A number that a cache keeps between executions only looks generated, and so does an encrypted document.
    private static bool HidesData(EffectPart part) =>
        part is { IsUpdate: true, Cells: [{ Mask: >= Mask.Tokens, IsTimestamp: false, IsKey: false, Old: not null } cell] }
        && (cell.Mask == Mask.Digits || cell.New?.Length - cell.Compared?.Length >= OpaqueLengthMin);
}
