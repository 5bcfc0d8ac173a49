using System.Net;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>The sweeps of all distinct requests of an assembly.</summary>
internal sealed class RequestSweeps
{
    private readonly RequestReport[] _listings;
    private readonly RequestTargets _targets;
    private readonly RequestSweep[] _sweeps;
    private int _begun;

    public RequestSweeps(SoloTrial[] tests, SuiteOptions options)
    {
        _listings = [.. tests.Select(static test => test.Quiet?.Requests).OfType<RequestReport>()];
        _targets = new RequestTargets(tests);
        _sweeps = [.. _targets.Distinct().Select(target => new RequestSweep(target, _targets.PartnersOf(target), options))];
    }

    public int Count => _sweeps.Length;

    public int Finished => _sweeps.Count(static sweep => !sweep.IsUnfinished);

    /// <summary>A sweep that has begun comes before a new one, so that a time limit leaves few errors unconfirmed.</summary>
    public Trial? Next()
    {
        if (Array.Find(_sweeps, static sweep => sweep.HasMore) is { } begun)
        {
            return begun;
        }

        // The first sweep has the background work that all share. The others wait for its list, so the number of jobs changes no run.
        if (_begun == Count || _sweeps[0] is { Runs: 0, IsWaiting: true })
        {
            return null;
        }

        _sweeps[_begun].Begin(_sweeps[0].Background);
        return _sweeps[_begun++];
    }

    /// <summary>Whether a test also needs a <see cref="FaultTrial"/>, which reaches the calls between the services of a system.</summary>
    public bool LeavesOut(TestMethod test, HostedSystem system)
    {
        HostedService[] services = [.. system.Services.Where(service => service.Name != system.Workload)];
        bool hasOnlyServers = services.All(static service => Preset.OfServer(service) is not null || service.Program.Root is not null);
        bool isSwept = _targets.RequestsOf(test).Any(request => hasOnlyServers || !request.IsDirect)
            || _listings.Any(listing => listing.Requests.Any(request => !request.IsDirect && request.Test == test.Name));
        return services is not [] && (!isSwept || system.RandomFaults is [_, ..]);
    }

    /// <summary>Returns one finding for each cause, whichever requests have shown it.</summary>
    public IEnumerable<TestFinding> Findings(string assembly) =>
        from sweep in _sweeps
        from failure in sweep.Confirmed
        where !IsExplainedByCopies(failure)
        orderby !failure.IsError
        group (Sweep: sweep, Failure: failure) by failure.Result.Signature into cause
        let first = cause.First().Failure
        let sweeps = cause.DistinctBy(static one => one.Sweep)
        select new TestFinding(first.IsError ? FindingRank.Error : FindingRank.Warning, assembly, first.Run, first.Result)
        {
            Failures = sweeps.Sum(static one => one.Failure.Count),
            Runs = sweeps.Sum(static one => one.Sweep.Tried.Count),
            Routes = [.. cause.Select(static one => one.Sweep.Route).Distinct()],
            Partner = cause.First().Sweep.PartnerIn(first.Run),
        };

    public SweepTotals Totals() => new()
    {
        Routes = [.. _listings.SelectMany(static one => one.Routes).Distinct()],
        Reached = [.. _listings.SelectMany(ReachedIn).Distinct()],
        Tried = [.. _sweeps.Where(static sweep => sweep.Tried.Count > 0).Select(static sweep => sweep.Route).Distinct()],
        Unfinished = [.. _sweeps.Where(static sweep => sweep.IsUnfinished).Select(static sweep => sweep.Route).Distinct()],
        Notes = [.. _listings.SelectMany(static one => one.Notes).Concat(_sweeps.SelectMany(static sweep => sweep.Notes)).Distinct()],
        Calls = _sweeps.SelectMany(static sweep => sweep.Tried, static (sweep, trial) => (sweep.Route, trial.Call, trial.Occurrence))
            .Distinct().Count(),
        Trials = _sweeps.Sum(static sweep => sweep.Tried.Count),
        Runs = _sweeps.Sum(static sweep => sweep.Runs),
        Elapsed = new TimeSpan(_sweeps.Sum(static sweep => sweep.Elapsed.Ticks)),
    };

    // A path that matches no route is listed under its own text.
    private static IEnumerable<string> ReachedIn(RequestReport listing) =>
        from request in listing.Requests
        where (HttpStatusCode)request.Status is not (HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed)
            || listing.Routes.Contains(request.Route)
        select request.Route;

    // A request that loses the update of its own copy also loses that of any other request.
    private bool IsExplainedByCopies(FailureTally pair) => pair.Run.Requests is { Trial.Partner: { } partner } plan
        && pair.Result.RequestVerdict is { } verdict
        && _sweeps.Where(sweep => sweep.Route == plan.Route || sweep.Route == plan.Partners[partner].Route)
            .SelectMany(static sweep => sweep.Confirmed)
            .Where(copies => copies.Run.Requests!.Trial is { Kind: TrialKind.Overlap, Partner: null } && (copies.IsError || !pair.IsError))
            .Select(static copies => copies.Result.RequestVerdict)
            .Any(own => own?.Rule == verdict.Rule && verdict.Tables.All(own.Tables.Contains));
}
