using SimGraph.Hosting.Driver.Requests;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Judging;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>The sweeps of all distinct requests of an assembly.</summary>
internal sealed class RequestSweeps
{
    private readonly RequestTargets _targets = new();
    private readonly List<SweepTrial> _begun = [];
    private readonly RequestSweep[] _sweeps;
    private readonly SuiteOptions _options;
    private readonly SoloTrial[] _tests;
    private readonly SimultaneousTrial _copies;

    public RequestSweeps(SoloTrial[] tests, SuiteOptions options)
    {
        _options = options;
        _tests = tests;
        Array.ForEach(tests, test => _targets.Add(test.Test, test.Quiet, test.Predecessors ?? []));
        _sweeps = [.. RequestSweep.Select(_targets, options.AcceptedTables).Where(sweep => IsSelected(sweep.Log.Route))];
        _copies = new SimultaneousTrial(_targets.Successful.Where(target => IsSelected(target.Request.Route)));
    }

    public int Count => _sweeps.Length;

    public int Finished => Logs.Count(static log => log.IsFinished);

    private IEnumerable<SweepLog> Logs => _sweeps.Select(static sweep => sweep.Log);

    /// <summary>A sweep that has begun comes before a new one, so that a time limit leaves few errors unconfirmed.</summary>
    public Trial? Next()
    {
        if (_begun.Find(static sweep => sweep.HasMore) is { } begun)
        {
            return begun;
        }

        // The first sweep has the background work that all share. The others wait for its list, so the number of jobs changes no run.
        if (_begun.Count == Count || _begun is [{ Runs: 0, IsWaiting: true }])
        {
            return _copies.HasMore ? _copies : null;
        }

        _begun.Add(new SweepTrial(_sweeps[_begun.Count].Screen(_sweeps[0].Background).GetEnumerator()));
        return _begun[^1];
    }

    /// <summary>Whether a test also needs a <see cref="FaultTrial"/>, which reaches the calls between the services of a system.</summary>
    public bool LeavesOut(TestMethod test, HostedSystem system)
    {
        HostedService[] services = [.. system.Services.Where(service => service.Name != system.Workload)];
        bool hasOnlyServers = services.All(static service => Preset.OfServer(service) is not null || service.Program.Root is not null);
        bool isSwept = _targets.RequestsOf(test).Any(request => hasOnlyServers || request.IsHttp)
            || _targets.All.Any(request => request.IsHttp && request.Test == test.Name);
        return services is not [] && (!isSwept || system.RandomFaults is [_, ..]);
    }

    /// <summary>Returns one finding for each cause, whichever requests have shown it.</summary>
    public IEnumerable<TestFinding> Findings(string assembly) =>
        FindingsOfSweeps(assembly).Concat(_copies.Findings(assembly).Where(found => !IsRaceOfTest(found.Result.Signature)));

    private IEnumerable<TestFinding> FindingsOfSweeps(string assembly) =>
        from found in RequestSweep.Explain(_sweeps)
        select new TestFinding(found.Shown.IsError ? FindingRank.Error : FindingRank.Warning, assembly, found.Shown.Run, found.Shown.Result)
        {
            Failures = found.Sweeps.Sum(log => log.TrialsWith(found.Shown.Result.Signature)),
            Runs = found.Sweeps.Sum(static log => log.Tried.Count),
            Routes = [.. found.Sweeps.Select(static log => log.Route).Distinct()],
            OtherRules = [.. OtherRulesOf(found).Distinct()],
        };

    /// <summary>The tests that another sweep of a route needs for the same trials.</summary>
    public IEnumerable<string> SendersOf(string route) => SendersOfSweeps(route).Concat(_copies.SendersOf(route));

    private IEnumerable<string> SendersOfSweeps(string route) =>
        from target in _targets.Distinct()
        where target.Request.Route == route
        from sent in _targets.PartnersOf(target).Prepend(target)
        select sent.Test.Name;

    public SweepTotals Totals() => new()
    {
        Coverage = RouteCoverage.Merge(
            _targets.Coverage().Where(one => IsSelected(one.Route)).Concat(Logs.Select(static log => log.Coverage))
                .Concat(_copies.UnfinishedRoutes.Select(static route => new RouteCoverage(route) { Gaps = [RequestGaps.Unfinished] }))),
        SimultaneousRoutes = _copies.TriedRoutes,
        UsedAcceptedTables = [.. _options.AcceptedTables.Where(IsChanged)],
        Calls = Logs.SelectMany(static log => log.Tried, static (log, trial) => (log.Route, trial.Call, trial.Occurrence))
            .Distinct().Count(),
        Trials = Logs.Sum(static log => log.Tried.Count),
        Runs = _begun.Sum(static sweep => sweep.Runs) + _copies.Runs,
        Elapsed = new TimeSpan(_begun.Sum(static sweep => sweep.Elapsed.Ticks)) + _copies.Elapsed,
    };

    private static IEnumerable<string> OtherRulesOf(RequestFinding found) =>
        from log in found.Sweeps
        from run in log.Confirmed
        where run.Result.Signature == found.Shown.Result.Signature && run.IsError == found.Shown.IsError
        let rule = run.Result.RequestVerdict?.Rule.Name
        where rule != found.Shown.Result.RequestVerdict?.Rule.Name
        select rule;

    // Such a race is a finding of that test already.
    private bool IsRaceOfTest(string subject) => _tests.SelectMany(static test => test.Races.Groups)
        .Any(seen => seen.Race.Subject == subject && seen.Race.Kind == RaceKind.Access);

    private bool IsSelected(string route) => _options.Routes is [] || _options.Routes.Contains(route);

    private bool IsChanged(string name) => Logs.SelectMany(static log => log.Tables).Any(table => TableNames.Matches(name, table));
}
