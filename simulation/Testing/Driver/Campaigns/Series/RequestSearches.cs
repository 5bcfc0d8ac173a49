using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Driver.Faults;
using SimGraph.Hosting.Testing.Driver.Results;
using SimGraph.Hosting.Testing.Model;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Testing.Driver.Campaigns.Series;

// This class connects the trials of requests with a campaign. It makes a RequestSearch for each distinct request of the first runs, lets
// RouteSchedule decide whose run is next, and collects the findings and the coverage. Every shard selects the searches of all shards,
// because its own may need another one: a defect of a single route explains the failed overlap of that route with a second.
/// <summary>The searches of all distinct requests of an assembly.</summary>
internal sealed class RequestSearches
{
    // An early search must screen again for the partners that later tests show. Without a deadline, that pays only in a larger suite.
    private const int SmallSuite = 32;

    // A run that the deadline stops has no result, and the other routes wait for the first screening. So an expensive request is screened
    // in parts of growing size. They are measured in steps, because a run must not depend on the speed of the machine.
    private const long FirstStepBudget = 60_000;

    private readonly RequestTargets _targets = new();
    private readonly List<RequestSearch> _ofAllShards = [];
    private readonly HashSet<SoloSeries> _admitted = [];
    private readonly HashSet<Route> _compared = [];
    private readonly SuiteOptions _options;
    private readonly SoloSeries[] _tests;
    private readonly SimultaneousSeries _copies;
    private readonly RouteHistory _history;
    private readonly RouteSchedule _schedule;
    private readonly string _path;
    private int _confirmed;

    public RequestSearches(string path, SoloSeries[] tests, SuiteOptions options)
    {
        (_path, _tests, _options) = (path, tests, options);
        _copies = new SimultaneousSeries(options.Shortcuts);
        _history = options is { InjectsFaults: true, Memory: { } memory } ? memory.ReadRoutes(path) : new RouteHistory([]);
        _schedule = new RouteSchedule(_copies, _history, options);
    }

    /// <summary>Whether no shard has a request to search.</summary>
    public bool IsEmpty => _ofAllShards is [];

    private IEnumerable<TrialLog> Logs => _ofAllShards.Select(static search => search.Log).Where(log => _options.Owns(log.Route));

    private IEnumerable<TrialRun> Confirmed => _ofAllShards.SelectMany(static search => search.Log.Confirmed);

    public RunSeries? Next() => _schedule.Next();

    /// <summary>
    /// Plans searches while tests still wait for their first run. The tests count one by one and in a fixed order, so that the next
    /// command asks for the same runs, and can reuse them.
    /// </summary>
    /// <param name="order">The order of the first runs, up to the first test that is still running.</param>
    public void AdmitEarly(IEnumerable<SoloSeries> order)
    {
        bool hasDeadline = _options.Deadline is not null;
        if (!_options.InjectsFaults || (!hasDeadline && _tests.Length <= SmallSuite))
        {
            return;
        }

        // Without a deadline, the findings must not depend on earlier commands, as that order does. One test with a request then suffices.
        IEnumerable<SoloSeries> ended = hasDeadline ? order.Where(HasRun) : _tests.TakeWhile(HasRun);
        foreach (SoloSeries test in ended.Except(_admitted))
        {
            if (hasDeadline || IsEmpty)
            {
                Admit([test], isEarly: true);
            }
        }

        CompareCode();
    }

    /// <summary>Plans the remaining searches after the first runs, and gives the early ones their further partners.</summary>
    public void AdmitAll(IEnumerable<SoloSeries> order)
    {
        AdmitEarly(order);
        RequestSearch[] early = [.. _ofAllShards];
        Admit([.. _tests.Where(HasRun).Except(_admitted)], isEarly: false);
        CompareCode();
        Array.ForEach(early, search => search.Offer(_targets.PartnersOf(search.Target)));
        _schedule.ReopenForNewPartners();
    }

    /// <summary>Call it after each run. Returns whether that has confirmed a failure.</summary>
    public bool Update()
    {
        _schedule.ReopenForNewPartners();
        int before = _confirmed;
        _confirmed = Confirmed.Count() + _copies.FailedRuns;

        // A defect of the partner alone would explain that of a pair, so the partner is searched even if another shard reports it.
        foreach (TrialRun run in Logs.SelectMany(static log => log.Confirmed))
        {
            if (run.Plan.Trial is { Kind: OverlapTrial, EndsWithRead: false, Partner: { } partner })
            {
                _schedule.Add(run.Plan.Partners[partner].Route);
            }
        }

        return _confirmed > before;
    }

    public RouteProgress Progress()
    {
        ILookup<Route, TrialLog> routes = Logs.ToLookup(static log => log.Route);
        IEnumerable<TrialLog>[] open = [.. routes.Where(static logs => logs.Any(static log => !log.IsFinished))];
        int begun = open.Count(static logs => logs.Any(static log => log.Tried.Count > 0));
        int busyJobs = Math.Clamp(open.Length + _copies.UnfinishedRoutes.Count(), 1, _options.Jobs);
        return new RouteProgress(routes.Count, routes.Count - open.Length, begun, _schedule.WorkLeft() / busyJobs);
    }

    /// <summary>Stores the routes with which the next campaign begins.</summary>
    /// <param name="failing">The findings that fail the command.</param>
    public void Remember(IEnumerable<TestFinding> failing)
    {
        if (_options.Memory is null || _compared.Count == 0)
        {
            return;
        }

        IEnumerable<Route> unfinished = Logs.Where(static log => !log.IsFinished).Select(static log => log.Route)
            .Concat(_copies.UnfinishedRoutes.Where(route => _history.UrgencyOf(route) == RouteUrgency.Raced));
        foreach (Route route in _targets.Successful.Select(static one => one.Request.Route).Except(unfinished).Where(IsSearched))
        {
            _history.Set(route, RouteUrgency.Usual);
        }

        foreach (TestFinding finding in failing)
        {
            RouteUrgency urgency = finding.Run.IsSimultaneous ? RouteUrgency.Raced : RouteUrgency.Failed;
            finding.Routes.ToList().ForEach(route => _history.Set(route, urgency));
        }

        _options.Memory.Write(_path, _history);
    }

    /// <summary>Whether a test also needs a <see cref="FaultSeries"/>, which reaches the calls between the services of a system.</summary>
    public bool LeavesOut(TestMethod test, HostedSystem system)
    {
        HostedService[] services = [.. system.Services.Where(service => service.Name != system.Workload)];
        bool hasOnlyServers = services.All(static service => Preset.OfServer(service) is not null || service.Program.Root is not null);
        bool isSearched = _targets.RequestsOf(test).Any(request => hasOnlyServers || request.IsHttp)
            || _targets.All.Any(request => request.IsHttp && request.Test == test.Name);
        return services is not [] && (!isSearched || system.RandomFaults is [_, ..]);
    }

    /// <summary>Returns one finding for each cause, whichever requests have shown it.</summary>
    public IEnumerable<TestFinding> Findings(string assembly) =>
        RequestCauses.Explain(assembly, Logs, Confirmed)
            .Concat(_copies.Findings(assembly).Where(found => !IsRaceOfTest(found.Result.Signature)));

    /// <summary>The tests that another search of a route needs for the same trials.</summary>
    public IEnumerable<string> SendersOf(Route route) => SendersOfSearches(route).Concat(_copies.SendersOf(route));

    private IEnumerable<string> SendersOfSearches(Route route) =>
        from target in _ofAllShards.Select(static search => search.Target)
        where target.Request.Route == route
        from test in _targets.PartnersOf(target).Messages.Select(static sent => sent.Origin!.Tests[^1]).Prepend(target.Test.Name)
        select test;

    public RouteTotals Totals() => new()
    {
        Coverage = RouteCoverage.Merge(
            _targets.Coverage().Where(one => IsSearched(one.Route)).Concat(Logs.Select(static log => log.Coverage))
                .Concat(_copies.Omissions())
                .Concat(_copies.ExecutedRoutes)),
        Unselected = [.. AllRoutes().Where(route => _options.Owns(route) && !_options.IsSelected(route))],
        OfOtherShards = [.. AllRoutes().Where(route => !_options.Owns(route))],
        SimultaneousRoutes = _copies.TriedRoutes,
        UsedAcceptedTables = [.. _options.AcceptedTables.Where(IsChanged)],
        Calls = Logs
            .SelectMany(static log => log.Tried.Where(static one => !one.IsOfPartner && !one.IsProbe), static (log, trial) =>
                (log.Route, trial.Call, trial.Occurrence))
            .Distinct().Count(),
        Trials = Logs.Sum(static log => log.Tried.Count),
        Runs = _schedule.Runs,
        Elapsed = _schedule.Elapsed,
    };

    // Such a race is a finding of that test already.
    private bool IsRaceOfTest(string subject) => _tests.SelectMany(static test => test.Races.Groups)
        .Any(seen => seen.Race.Subject == subject && seen.Race.Kind == RaceKind.Access);

    private static bool HasRun(SoloSeries test) => test.Quiet is not null;

    private void Admit(SoloSeries[] tests, bool isEarly)
    {
        _admitted.UnionWith(tests);
        Array.ForEach(tests, test => _targets.Add(test.Test, test.Quiet, test.Predecessors ?? []));
        HashSet<RequestTarget> chosen = new(_ofAllShards.Select(static search => search.Target), ReferenceEqualityComparer.Instance);
        var settings = new RequestPlan
        {
            AcceptedTables = _options.AcceptedTables,
            Shortcuts = _options.Shortcuts,
            StepBudget = _options.Deadline is null ? null : FirstStepBudget,
        };
        RequestSearch[] added =
        [
            .. from target in _targets.Distinct(chosen.Contains)
               where !chosen.Contains(target) && IsWanted(target.Request.Route) && !(isEarly && target.IsPreparation)
               orderby _options.InPackages.Contains(target.Request.Route)
               select new RequestSearch(target, _targets.PartnersOf(target), settings),
        ];

        // The first search observes the background workers on behalf of all routes (RouteSchedule). A search of the start of a host does
        // not see those workers, so it must not be the first one that begins early.
        added = isEarly && IsEmpty && added is [{ Target.Request.IsStart: true }, ..] ? [] : added;
        _ofAllShards.AddRange(added);
        if (!isEarly || _options.Deadline is not null)
        {
            _copies.Add(_targets.Successful.Where(target => IsSearched(target.Request.Route)));
        }

        _schedule.Admit(added);
    }

    private void CompareCode()
    {
        IGrouping<Route, RequestTarget>[] routes =
            [.. _targets.Successful.GroupBy(static one => one.Request.Route).Where(route => _compared.Add(route.Key))];
        if (_options.Memory is null || routes is [])
        {
            return;
        }

        using var graph = CallGraph.Beside(_path);
        ulong[] hashes = CodeHashes.OfRoutes(graph, routes.Select(static route => route.SelectMany(static one => one.Request.Calls)));
        Array.ForEach([.. routes.Zip(hashes)], route => _history.Compare(route.First.Key, route.Second));
    }

    private IEnumerable<Route> AllRoutes() => _targets.Coverage().Select(static one => one.Route).Distinct();

    private bool IsWanted(Route route) => _options.IsSelected(route) && !_options.Covered.Contains(route);

    private bool IsSearched(Route route) => IsWanted(route) && _options.Owns(route);

    private bool IsChanged(string name) => Logs.SelectMany(static log => log.Tables).Any(table => TableNames.Matches(name, table));
}
