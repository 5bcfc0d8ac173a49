using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

// An overlap holds one call to a server, and so finds the races in a database. It cannot find those in memory, such as two requests that
// add to the Dictionary of a singleton. For these, the copies run freely under the race detector. A suspected race is reported only if a
// second run, which steers the two threads to its lines, shows it again.
/// <summary>Gives each route a run with simultaneous copies of one request, and each new race a steered run that confirms it.</summary>
internal sealed class SimultaneousSeries(Shortcuts shortcuts, Func<string, TestMethod> testNamed) : RunSeries(runsMax: 0)
{
    private readonly List<RequestTarget> _targets = [];
    private readonly List<TestRun> _runs = [];
    private readonly List<(TestRun Run, TestRunResult Result)> _failed = [];
    private readonly List<Route> _tried = [];
    private readonly List<RouteCoverage> _executed = [];
    private readonly Dictionary<string, List<Route>> _routesOfRaces = new(StringComparer.Ordinal);
    private readonly List<RouteCoverage> _omissions = [];

    public IReadOnlyList<Route> TriedRoutes => _tried;

    /// <summary>The routes with a run whose result is not that of an earlier command.</summary>
    public IReadOnlyList<RouteCoverage> ExecutedRoutes => _executed;

    public int FailedRuns => _failed.Count;

    public IEnumerable<Route> UnfinishedRoutes => _runs.Skip(Runs).Select(RouteOf).Distinct();

    protected override double Weight => 1;

    /// <summary>Gives a run to each of their routes that has none.</summary>
    public void Add(IEnumerable<RequestTarget> requests)
    {
        // The first request of a test meets the emptiest caches.
        RequestTarget[] added =
        [
            .. requests.Where(static one => CanOverlap(one.Request))
                .OrderBy(static one => (-one.Shape.Length, one.Request.Number))
                .ExceptBy(_runs.Select(RouteOf), static one => one.Request.Route),
        ];
        _targets.AddRange(added);
        _runs.AddRange(added.Select(RunOf));
        RunsMax = _runs.Count;
    }

    /// <summary>Returns the routes whose copies have not run to their end, or whose races were not confirmed, each with its gap.</summary>
    public IEnumerable<RouteCoverage> Omissions() => _omissions.Concat(
        from route in UnfinishedRoutes select new RouteCoverage(route) { Gaps = [RequestGaps.Unfinished], FinishedPass = Pass.Second });

    public IEnumerable<string> SendersOf(Route route) =>
        _targets.Where(target => target.Request.Route == route).Select(static target => target.Test.Name);

    public IEnumerable<TestFinding> Findings(string assembly) =>
        from failed in _failed
        group failed by failed.Result.Signature into cause
        let first = cause.First()
        let rank = first.Result.Verdict == TestVerdict.DataRace ? FindingRank.Warning : FindingRank.Error
        select new TestFinding(rank, assembly, first.Run, first.Result)
        {
            Failures = cause.Count(),
            Runs = Runs,
            RacingRoutes = [.. cause.Select(static one => RouteOf(one.Run)).Union(_routesOfRaces.GetValueOrDefault(cause.Key, []))],
        };

    protected override TestRun RunAt(long number) => _runs[(int)number];

    protected override void Count(TestRun run, TestRunResult result)
    {
        _executed.AddRange(result.IsReused ? [] : [new(RouteOf(run)) { HasNewRun = true, RerunReason = result.RerunReason }]);
        if (result.IsFailure)
        {
            _failed.Add((run, result with { ReadFields = [], WrittenFields = [] }));
        }

        if (run.Steering is not null)
        {
            return;
        }

        RequestTarget target = _targets.First(one => one.Request.Route == RouteOf(run));
        if (result.IsFailure)
        {
            _tried.Add(RouteOf(run));
        }
        else if (result.Report is ConfirmReport { Result: { IsInjected: true } copies } && Statuses.IsSuccess(copies.First.Status))
        {
            _tried.Add(RouteOf(run));
            SteerInto(result.World?.Races ?? [], run);
        }
        else if (run.Tests is [_] && target.Test.Predecessors is not [])
        {
            _runs.Add(run with { Tests = [.. target.Test.Predecessors.Select(testNamed), .. run.Tests] });
        }
        else
        {
            Omit(run, RequestGaps.NoSimultaneousCopies);
        }

        RunsMax = _runs.Count;
    }

    // Endpoints and mediators serve several clients at once. Any other service may be meant for a single worker.
    private static bool CanOverlap(ObservedRequest request) =>
        request.Message is not null || request is { IsHandler: true, Calls: not [], Route.Message: not null };

    private static Route RouteOf(TestRun run) => run.Target!.Route;

    private TestRun RunOf(RequestTarget target) => new([testNamed(target.Test.Name)], TestRun.QuietSeed)
    {
        Job = new ConfirmJob(target.ToPlan() with { Shortcuts = shortcuts }, new(new SimultaneousTrial())),
    };

    private void Omit(TestRun run, CoverageGap gap) => _omissions.Add(new RouteCoverage(RouteOf(run)) { Gaps = [gap] });

    private void SteerInto(IEnumerable<RaceWarning> races, TestRun run)
    {
        foreach (RaceWarning race in races.Where(static race => race.Kind != RaceKind.Publication))
        {
            if (_routesOfRaces.TryGetValue(race.Subject, out List<Route>? routes))
            {
                routes.Add(RouteOf(run));
            }
            else if (CheckLimits.ConfirmedRaces.Allows(_routesOfRaces.Count + 1, gap => Omit(run, gap)))
            {
                _routesOfRaces[race.Subject] = [RouteOf(run)];
                _runs.Add(run with { Steering = new(race.First.Place, race.Second.Place, Stalls: race.Kind == RaceKind.LockOrder) });
            }
        }
    }
}
