using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Suites.Driver.Regressions;
using SimGraph.Hosting.Suites.Driver.Results;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

// This class connects a TrialSearch with a campaign. It hands over the requests of the tests, starts a series for each turn that
// RunOrder gives, and turns the causes into findings. It decides no order itself.
/// <summary>The searches of all distinct requests of an assembly.</summary>
internal sealed class RequestSearches
{
    // The first runs of so few tests end soon. So without a deadline, the search waits for all of them.
    private const int SmallSuite = 32;

    private readonly List<RequestSeries> _open = [];
    private readonly Dictionary<SearchRun, RequestSeries> _failed = [];
    private readonly HashSet<SoloSeries> _admitted = [];
    private readonly HashSet<Route> _compared = [];
    private readonly SuiteOptions _options;
    private readonly SoloSeries[] _tests;
    private readonly SimultaneousSeries _copies;
    private readonly RouteHistory _history;
    private readonly TrialSearch _search;
    private readonly GeneratedTests? _generated;
    private readonly ILookup<string, TestMethod> _byName;
    private readonly string _path;
    private (int Runs, TimeSpan Elapsed) _ended;
    private int _confirmed;
    private bool _hasAllTests;

    public RequestSearches(string path, SoloSeries[] tests, SuiteOptions options)
    {
        (_path, _tests, _options) = (path, tests, options);
        _byName = tests.ToLookup(static one => one.Test.Name, static one => one.Test);
        _generated = options.Generation is { } generation ? new GeneratedTests(generation, options) : null;
        _copies = new SimultaneousSeries(options.Shortcuts, TestNamed);
        _history = options is { InjectsFaults: true, Memory: { } memory } ? memory.ReadRoutes(path) : new RouteHistory([]);
        var search = new TrialSearchOptions
        {
            HasDeadline = options.LimitsFirstRuns,
            IsWanted = IsWanted,
            Owns = options.Owns,
            UrgencyOf = _history.UrgencyOf,
            InPackages = options.Generation?.Found.InPackages ?? [],
            AcceptedTables = options.AcceptedTables,
            Shortcuts = options.Shortcuts,
        };

        // Each separate pass repeats the set-up of a request. If all trials run anyway, only the first is worth that, for its early errors.
        _search = new TrialSearch(IsTimed ? search : search with { SeparatePasses = [Pass.First], RunsAllTrials = true });
    }

    /// <summary>Whether no shard has a request to search.</summary>
    public bool IsEmpty => _search.Requests is [];

    /// <summary>The generated files that have become tests so far.</summary>
    public IEnumerable<SoloSeries> Generated => _generated?.Tests ?? [];

    /// <summary>Whether further generated files may follow.</summary>
    public bool IsGenerating => _generated is { IsFinished: false };

    /// <summary>Whether the later passes wait, because other assemblies have not had their first.</summary>
    public bool OnlyFirstPass { get; set; }

    private IEnumerable<TrialLog> Logs => _search.Logs;

    private RequestTargets Targets => _search.Targets;

    private bool IsTimed => _options is { OnlyTrials: false, Limit: not null };

    /// <summary>Returns the series that runs next; null if none can until a run has ended.</summary>
    /// <param name="nextTest">Returns a test that waits for its first run, if there is one.</param>
    /// <param name="leadOfTrials">See <see cref="RunOrder.Turns"/>.</param>
    /// <param name="timeLeft">Limits the search for requests.</param>
    public RunSeries? Next(Func<RunSeries?> nextTest, TimeSpan leadOfTrials, SearchLimit? timeLeft)
    {
        _generated?.TimeLeft = timeLeft;
        return _search.Turns(leadOfTrials, _history.HasRaced)
            .Where(turn => !OnlyFirstPass || turn <= TurnKind.FirstPass).Select(turn => turn switch
        {
            TurnKind.FirstRun => nextTest(),
            TurnKind.Generation => _generated is { HasMore: true } && !_hasAllTests ? _generated : null,
            TurnKind.ServerError => _generated?.NextAlone(static file => file.ShowsServerError),
            TurnKind.FirstPass => _generated is { IsUrgent: true } && !_hasAllTests ? _generated : NextUpTo(Pass.First),
            TurnKind.SecondPass => NextUpTo(Pass.Second),
            TurnKind.LaterPasses => NextUpTo(Pass.Last),
            TurnKind.SimultaneousCopies => _copies.HasMore ? _copies : null,
            _ => _generated?.NextAlone(static _ => true),
        }).FirstOrDefault(static series => series is not null);
    }

    /// <summary>
    /// Plans searches while tests still wait for their first run. The tests count one by one and in a fixed order, so that the next
    /// command asks for the same runs, and can reuse them.
    /// </summary>
    /// <param name="order">The order of the first runs, up to the first test that is still running.</param>
    public void AdmitEarly(IEnumerable<SoloSeries> order)
    {
        bool hasDeadline = _options.LimitsFirstRuns;
        AdmitGenerated(hasSearchEnded: !IsGenerating);
        if (!_options.InjectsFaults || (!hasDeadline && (_tests.Length <= SmallSuite || _generated is not null)))
        {
            return;
        }

        // The order of the first runs depends on earlier commands, and without a deadline the findings must not. So only one test with a
        // request is taken early.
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

    /// <summary>Plans the remaining searches after the first runs.</summary>
    public void AdmitAll(IEnumerable<SoloSeries> order)
    {
        AdmitEarly(order);
        AdmitGenerated(hasSearchEnded: true);
        Admit([.. _tests.Where(HasRun).Except(_admitted)], isEarly: false);
        CompareCode();
        _hasAllTests = true;
    }

    /// <summary>Call it after each run. Returns whether that has confirmed a failure.</summary>
    public bool Update()
    {
        foreach (RequestSeries series in _open.FindAll(static one => one.Runs > 0))
        {
            _open.Remove(series);
            _ended = (_ended.Runs + 1, _ended.Elapsed + series.Elapsed);
            if (series.Failure is not null)
            {
                _failed[series.Asked] = series;
            }
        }

        int before = _confirmed;
        _confirmed = _search.Confirmed.Count() + _copies.FailedRuns;
        return _confirmed > before;
    }

    public RouteProgress Progress()
    {
        ILookup<Route, TrialLog> routes = Logs.ToLookup(static log => log.Route);
        IEnumerable<TrialLog>[] open = [.. routes.Where(static logs => logs.Any(static log => !log.IsFinished))];
        int begun = open.Count(static logs => logs.Any(static log => log.Tried.Count > 0));
        int busyJobs = Math.Clamp(open.Length + _copies.UnfinishedRoutes.Count(), 1, _options.Jobs);
        return new RouteProgress(routes.Count, routes.Count - open.Length, begun, WorkLeft() / busyJobs);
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
        foreach (Route route in Targets.Successful.Select(static one => one.Request.Route).Except(unfinished).Where(IsSearched))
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
        bool isSearched = Targets.RequestsOf(test.Name).Any(request => hasOnlyServers || request.IsHttp)
            || Targets.All.Any(request => request.IsHttp && request.Test == test.Name);
        return services is not [] && (!isSearched || system.RandomFaults is [_, ..]);
    }

    /// <summary>Returns one finding for each cause, whichever requests have shown it.</summary>
    public IEnumerable<TestFinding> Findings(string assembly) =>
        _search.Explain().Select(cause => FindingOf(cause, assembly))
            .Concat(_copies.Findings(assembly).Where(found => !IsRaceOfTest(found.Result.Signature)));

    /// <summary>The tests that another search of a route needs for the same trials.</summary>
    public IEnumerable<string> SendersOf(Route route) => SendersOfSearches(route).Concat(_copies.SendersOf(route));

    private IEnumerable<string> SendersOfSearches(Route route) =>
        from target in _search.Requests.Select(static search => search.Target)
        where target.Request.Route == route
        from test in Targets.PartnersOf(target).Messages.Select(static sent => sent.Origin!.Tests[^1]).Prepend(target.Test.Name)
        select test;

    public RouteTotals Totals() => new()
    {
        Coverage = RouteCoverage.Merge(
            Targets.Coverage().Where(one => IsSearched(one.Route)).Concat(Logs.Select(static log => log.Coverage))
                .Concat(_copies.Omissions())
                .Concat(_generated?.Omissions ?? [])
                .Concat(_copies.ExecutedRoutes)),
        Unselected = [.. AllRoutes().Where(route => _options.Owns(route) && !_options.IsSelected(route))],
        OfOtherShards = [.. AllRoutes().Where(route => !_options.Owns(route))],
        SimultaneousRoutes = _copies.TriedRoutes,
        UsedAcceptedTables = [.. _options.AcceptedTables.Where(IsChanged)],
        Calls = Logs
            .SelectMany(static log => log.Tried.Where(static one => !one.IsOfPartner && !one.SeeksState), static (log, trial) =>
                (log.Route, trial.Call, trial.Occurrence))
            .Distinct().Count(),
        Trials = Logs.Sum(static log => log.Tried.Count),
        Runs = _ended.Runs + _copies.Runs,
        Elapsed = _ended.Elapsed + _copies.Elapsed,
    };

    // Such a race is a finding of that test already.
    private bool IsRaceOfTest(string subject) => _tests.Concat(Generated).SelectMany(static test => test.Races.Groups)
        .Any(seen => seen.Race.Subject == subject && seen.Race.Kind == RaceKind.Access);

    private static bool HasRun(SoloSeries test) => test.Quiet is not null;

    private static ObservedTest ObservedOf(SoloSeries test) => new(test.Test.Name, test.Quiet!.Report as ObserveReport ?? new())
    {
        Class = test.Test.Class,
        Group = test.Test.ParallelGroup,
        HasPassed = test.Quiet.HasPassed,
        Predecessors = [.. (test.Predecessors ?? []).Select(static earlier => earlier.Name)],
        IsFile = test.Quiet.Http is not null,
        Subject = test.Quiet.Http?.Subject,
        ChangedColumns = test.Quiet.Http?.ChangedColumns ?? [],
    };

    private TestMethod TestNamed(string name) =>
        _byName[name].Concat(Generated.Select(static one => one.Test).Where(test => test.Name == name)).First();

    private RunSeries? NextUpTo(Pass pass)
    {
        // An open series has waited for a file, or the end of a stage has stopped it. Other requests may wait for it, so it comes first.
        RunSeries? next = _open.Where(static one => one.WaitingRuns > 0).Select(static one => one.NextToStart).OfType<RunSeries>()
            .FirstOrDefault();
        while (next is null && _search.Next(pass) is { } run)
        {
            _open.Add(new RequestSeries(run, TestNamed, _generated));
            next = _open[^1].NextToStart;
        }

        return next;
    }

    private TestFinding FindingOf(RequestCause cause, string assembly)
    {
        RequestSeries shown = _failed[cause.Run];
        bool isInPackage = cause.Finding?.IsInPackage(Targets.IsOfPackage, Targets.FramesOfOwnRoutes) == true;
        FindingRank rank = cause.Run.IsError && !isInPackage ? FindingRank.Error : FindingRank.Warning;
        return new TestFinding(rank, assembly, shown.Run, shown.Failure! with { Finding = cause.Finding })
        {
            IsInPackage = isInPackage,
            Failures = cause.Logs.Sum(log => log.TrialsWith(shown.Failure.Signature)),
            Runs = cause.Logs.Sum(static log => log.Tried.Count),
            OtherTrials =
                [.. from log in cause.Logs from failed in log.FailedInRealTime select new FailedTrial(log.Confirmed[^1].Tests, failed)],
            RacingRoutes = cause.Finding is null ? [.. cause.Logs.Select(static log => log.Route).Distinct()] : [],
        };
    }

    /// <summary>Estimates the time of the remaining runs from the passes that have ended; null until a search is complete.</summary>
    private TimeSpan? WorkLeft()
    {
        if (!Logs.Any(static log => log.IsFinished))
        {
            return null;
        }

        double done = Logs.Average(static log => (int)log.FinishedPass) / (int)Pass.Last;
        return (_ended.Elapsed * (1 - done) / done) + (_ended.Elapsed / _ended.Runs * _copies.WaitingRuns);
    }

    private void Admit(SoloSeries[] tests, bool isEarly)
    {
        _admitted.UnionWith(tests);
        Admit(Array.ConvertAll(tests, ObservedOf), isEarly);
    }

    private void AdmitGenerated(bool hasSearchEnded)
    {
        if (_generated?.TakeNew(hasSearchEnded) is [_, ..] added)
        {
            Admit(added, isEarly: true);
            CompareCode();
        }
    }

    private void Admit(ObservedTest[] tests, bool isEarly)
    {
        _search.Add(tests, areLast: !isEarly);
        if (!isEarly || _options.LimitsFirstRuns)
        {
            _copies.Add(Targets.Successful.Where(target => IsSearched(target.Request.Route)));
        }
    }

    private void CompareCode()
    {
        IGrouping<Route, RequestTarget>[] routes =
            [.. Targets.Successful.GroupBy(static one => one.Request.Route).Where(route => _compared.Add(route.Key))];
        if (_options.Memory is null || routes is [])
        {
            return;
        }

        using var graph = CallGraph.Beside(_path);
        ulong[] hashes = CodeHashes.OfRoutes(graph, routes.Select(static route => route.SelectMany(static one => one.Request.Calls)));
        Array.ForEach([.. routes.Zip(hashes)], route => _history.Compare(route.First.Key, route.Second));
    }

    private IEnumerable<Route> AllRoutes() => Targets.Coverage().Select(static one => one.Route).Distinct();

    private bool IsWanted(Route route) => _options.IsSelected(route) && !_options.Covered.Contains(route);

    private bool IsSearched(Route route) => IsWanted(route) && _options.Owns(route);

    private bool IsChanged(string name) => Logs.SelectMany(static log => log.Tables).Any(table => TableNames.Matches(name, table));
}
