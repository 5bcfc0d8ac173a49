using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Numbers the requests of the tests, and keeps those that have ended.</summary>
internal sealed class RequestList
{
    private readonly List<(int Owner, ObservedRequest Request)> _listed = [];
    private readonly List<(Route Route, bool IsOwn)> _routes = [];
    private int _nextOwner = CallOwners.FirstListed;
    private TestMethod? _test;
    private (int Web, int Direct, int Handler) _counts;

    public RequestList(TestSession session) => session.Began += test => (_test, _counts) = (test, test == _test ? _counts : default);

    /// <summary>The request that has ended last, with the owner of its calls.</summary>
    public (int Owner, ObservedRequest? Request) Latest => _listed.LastOrDefault();

    /// <summary>Whether an HTTP request has arrived, and waits for its trials.</summary>
    public bool IsHolding { get; set; }

    /// <summary>If it is set, the next HTTP request gets this job in place of a response.</summary>
    public HeldRequest? NextToHold { get; set; }

    public bool HasServerError => _listed.Exists(static one => one.Request.Status >= RequestOutcome.Threw);

    public int NewOwner() => _nextOwner++;

    /// <summary>Numbers a request of the current test.</summary>
    public ObservedRequest Begin(Route route, bool isDirect) =>
        new(isDirect ? _counts.Direct++ : _counts.Web++, route) { Test = _test!.Name, IsDirect = isDirect };

    public ObservedRequest BeginHandler(Route route) => new(_counts.Handler++, route) { Test = _test!.Name, IsHandler = true };

    public void List(int owner, ObservedRequest request) => _listed.Add((owner, request));

    /// <summary>Forgets the latest HTTP request, so that its repetition gets its number.</summary>
    public void RetractLatest()
    {
        _listed.RemoveAt(_listed.Count - 1);
        _counts.Web--;
    }

    public void AddRoute(Route route, bool isOwn) => _routes.Add((route, isOwn));

    public ObserveReport Report(CallWatch watch)
    {
        ILookup<int, ObservedCall> calls = watch.Calls.ToLookup(static call => call.Owner);
        Route[] routes = [.. _routes.Select(static one => one.Route).Distinct().OrderBy(static one => $"{one}", StringComparer.Ordinal)];
        return new ObserveReport
        {
            Routes = routes,
            PackageRoutes = [.. routes.Except(_routes.Where(static one => one.IsOwn).Select(static one => one.Route))],
            Requests =
            [
                .. from one in _listed orderby one.Owner select WithCalls(one.Request, [.. calls[one.Owner]], watch.GapsOf(one.Owner)),
            ],
        };
    }

    /// <summary>Completes a listed request. One with a gap and without calls gets no trials.</summary>
    public static ObservedRequest WithCalls(ObservedRequest request, ObservedCall[] calls, IEnumerable<CoverageGap> gaps) => request switch
    {
        { Gaps: not [] } => request,
        { IsDirect: true } when DirectRequests.MayBeLoop(calls) => request with { Gaps = [RequestGaps.Loop] },
        _ => request with { Calls = calls, Gaps = [.. gaps] },
    };
}
