// A cell links to the finding that explains its failed trials, which may show another fault or route with the same cause. A cell has "?"
// if a trial could not be judged, its failure was not confirmed, or another shard reports it. The last column says what was not compared.

using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Soak.TestSuites.Pages;

/// <summary>Computes the state of each route under each fault.</summary>
/// <param name="search">The trials of the routes.</param>
/// <param name="findings">The findings, by rank.</param>
internal sealed class RouteStates(RouteTotals search, (TestFinding Found, PageFinding Shown)[] findings)
{
    private const string Passed = "passed";
    private const string Unchanged = "Unchanged: these results are those of an earlier command.";

    private static readonly string Overlap = new OverlapTrial().Title;

    /// <summary>Returns why no request has reached a route.</summary>
    public Func<Route, string> ReasonOf { get; init; } = static _ => "No test reaches it.";

    /// <summary>The rows with the worst findings come first.</summary>
    public PageRoute[] Rows() =>
    [
        .. search.Coverage.Select(RowOf).Concat(RowsOfBackground())
            .OrderBy(route => route.Cells.Min(cell => PositionOf(cell.Finding)) ?? findings.Length)
            .ThenBy(static route => route.Cells is []).ThenBy(static route => route.Name, StringComparer.Ordinal),
        .. search.Unselected.Select(static route => new PageRoute($"{route}", "not selected")),
        .. search.OfOtherShards.Select(static route => new PageRoute($"{route}", "in another shard")),
    ];

    private int? PositionOf(string? id) => id is null ? null : Array.FindIndex(findings, one => one.Shown.Id == id);

    private PageRoute[] RowsOfBackground() =>
        CellsOf(search.Coverage.SelectMany(static route => route.Outcomes).Where(static one => one.IsBackground)) is [_, ..] cells
            ? [new("host and background work", string.Empty) { Cells = cells }] : [];

    private PageRoute RowOf(RouteCoverage route)
    {
        // A fault of background work concerns the route only if it has damaged the effect of the request.
        bool IsOwn(TrialOutcome outcome) => !outcome.IsBackground
            || findings.Any(one => one.Found.Request is { Verdict.Rows: not null } && one.Found.Explains(outcome.Cause));
        List<PageRoute.Cell> cells = CellsOf(route.Outcomes.Where(IsOwn));

        // An overlap that fails on one host is not repeated with a replica, so the remaining trials there prove nothing.
        if (cells.Exists(static cell => cell.Fault == Overlap && cell.Finding is not null))
        {
            cells.Remove(new(TrialText.Replica, Passed, null));
        }

        if (search.SimultaneousRoutes.Contains(route.Route))
        {
            cells.Add(CellOf(
                new SimultaneousTrial().Title, one => one.Run.IsSimultaneous && one.Routes.Contains(route.Route),
                hasPassed: !route.Gaps.Contains(RequestGaps.Unfinished)));
        }

        string state = route.State switch
        {
            RouteState.Checked => "checked",
            RouteState.PartlyChecked when route is { Trials: > 0, HasGivenUp: false, FinishedPass: not Pass.Last } =>
                $"partly checked: finished {RouteText.Describe(route.FinishedPass)}",
            RouteState.PartlyChecked => route.Trials > 0 ? "partly checked" : "no trial",
            _ => "not tried",
        };
        return new PageRoute($"{route.Route}", state)
        {
            Cells = cells,
            Scope = route.IsUnchanged ? [.. route.DescribeScope(), Unchanged] : [.. route.DescribeScope()],
            Gaps = [.. route.IsReached ? [] : new[] { ReasonOf(route.Route) }, .. route.Gaps.Select(RouteText.Describe)],
            IsUntried = route is { Trials: 0, State: not RouteState.Checked },
        };
    }

    private List<PageRoute.Cell> CellsOf(IEnumerable<TrialOutcome> outcomes) =>
    [
        .. from outcome in outcomes
           group outcome.Cause by outcome.Fault into causes
           select CellOf(causes.Key, finding => causes.Any(finding.Explains), causes.All(static cause => cause is null)),
    ];

    private PageRoute.Cell CellOf(string fault, Predicate<TestFinding> explains, bool hasPassed) =>
        Array.Find(findings, one => explains(one.Found)).Shown is { } worst ? new(fault, worst.Rank, worst.Id)
            : new(fault, hasPassed ? Passed : TrialLog.Undecided, null);
}
