using System.Net;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Trace;

namespace SimGraph.Rules.Search.Targets;

// A suite may send the same request hundreds of times, and each search costs several runs. Two requests of a route count as the same if
// they make the same calls, whatever their values. So an order with a coupon, which also updates the table of coupons, gets a search of its
// own, and an order of another product does not.
/// <summary>The requests of the first runs: the distinct ones, and the others that may disturb each.</summary>
internal sealed class RequestTargets
{
    private readonly List<RequestTarget> _successful = [];
    private readonly List<RequestTarget> _answered = [];
    private readonly List<ObserveReport> _listings = [];

    public IEnumerable<ObservedRequest> All => _listings.SelectMany(static listing => listing.Requests);

    public IReadOnlyList<RequestTarget> Successful => _successful;

    /// <summary>The user's frames in the calls of all endpoints that are not those of a package.</summary>
    public IEnumerable<SourceFrame> FramesOfOwnRoutes => All.Where(request => request.IsHttp && !IsOfPackage(request.Route))
        .SelectMany(static request => request.Calls).SelectMany(static call => call.Stack);

    private IEnumerable<RequestTarget> WithCalls => _successful.Where(static one => one.Request is { Calls: not [], IsStart: false });

    public void Add(ObservedTest test)
    {
        ObserveReport listing = test.Report with { Requests = TestData.Without(test.Report.Requests) };
        _listings.Add(listing);
        RequestTarget[] own =
            [.. from one in listing.Requests where test.HasPassed && one.Test == test.Name select new RequestTarget(test, one)];
        _successful.AddRange(own.Where(static one => Statuses.IsSuccess(one.Request.Status)));
        _answered.AddRange(own.Where(static one => Statuses.IsSuccess(one.Request.Status) || one.Request.Calls is not []));
    }

    public bool IsOfPackage(Route route) => _listings.Exists(listing => listing.PackageRoutes.Contains(route));

    public IEnumerable<ObservedRequest> RequestsOf(string test) =>
        WithCalls.Where(one => one.Test.Name == test).Select(static one => one.Request);

    /// <summary>Returns the writing requests first, and one request of every route before the second of any.</summary>
    /// <param name="isChosen">Whether a request has a search already, so that it stands for those with the same calls.</param>
    public IEnumerable<RequestTarget> Distinct(Func<RequestTarget, bool> isChosen) =>
        _successful.Where(static one => one.Request.Calls is not [] || MayFillQueue(one))
        .GroupBy(static one => one.Request.Route)
        .SelectMany(route => ToSearch(route.OrderBy(one => (one.Request.Message is null, !isChosen(one), one.FirstPass is null))
            .ThenBy(OrderOf)).Index())
        .OrderBy(static one => (one.Item.Request.IsStart, !one.Item.Writes, one.Index, one.Item.Request.IsDirect))
        .Select(static one => one.Item);

    /// <summary>The requests of the same test come first, because they have the keys of the same rows.</summary>
    public PartnerChoice PartnersOf(RequestTarget target)
    {
        IEnumerable<RequestTarget> candidates =
            from other in WithCalls
            where target.Request.IsHttp
            where other is { Writes: true, Request.Message: not null } && other.Request.Route != target.Request.Route
            let sharesTable = other.WrittenTables.Overlaps(target.Tables)
            where sharesTable || other.WritesUnknownTables || target.WritesUnknownTables
            orderby other.Test != target.Test, !sharesTable, other.Test.Class != target.Test.Class
            select other;

        // A PUT that the test has already sent changes nothing if it is sent again, so a later one of its route is better.
        candidates = candidates.GroupBy(static other => other.Request.Route).SelectMany(route => route.OrderByDescending(other =>
            other.Test == target.Test && other.Request.Number > target.Request.Number && other.Request.Message!.Method == "PUT"));
        return new PartnerChoice([.. candidates]) { Related = [.. RelatedRequests.Of(target, _answered)] };
    }

    /// <summary>A generated file may end with a second request of its route. Returns that for the one before it; else null.</summary>
    public RequestMessage? RivalOf(RequestTarget target) => !PrecedesLast(target) ? null : RelatedRequests
        .Of(target, _answered.Where(one => one.Test.Name == target.Test.Name && one.Request.Number == target.Request.Number + 1))
        .FirstOrDefault(static one => one.Role != PartnerRole.Successor);

    /// <summary>Returns all routes with what is known before their trials.</summary>
    public IEnumerable<RouteCoverage> Coverage()
    {
        Route[] declared = [.. _listings.SelectMany(static listing => listing.Routes).Distinct()];
        ILookup<Route, ObservedRequest> successful = _successful.ToLookup(static one => one.Request.Route, static one => one.Request);

        // A path that matches no route is listed under its own text. A method counts only if it calls a server.
        IEnumerable<Route> reached =
            from request in All
            where (HttpStatusCode)request.Status is not (HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed)
                || declared.Contains(request.Route)
            where request is not { IsHttp: false, Calls: [], Gaps: [] }
            select request.Route;
        IEnumerable<Route> withAnyMethod =
            from route in reached.Except(declared) where route.Pattern is not null select Route.OfHttp("*", route.Pattern + route.Selector);
        return declared.Except(withAnyMethod).Select(static route => new RouteCoverage(route))
            .Concat(reached.Distinct()
                .Select(route => new RouteCoverage(route) { IsReached = true, Gaps = GapsOf([.. successful[route]]) }));
    }

    private static bool MayFillQueue(RequestTarget target) =>
        target.Request is { Gaps: [], Message.Method: not ("GET" or "HEAD" or "OPTIONS") };

    private static CoverageGap[] GapsOf(ObservedRequest[] successful)
    {
        CoverageGap[] gaps = [.. successful.SelectMany(static request => request.Gaps)];
        if (gaps is not [] || successful.Any(static request => request.Calls is not []))
        {
            return gaps;
        }

        return [successful is [] ? RequestGaps.NoSuccess : RequestGaps.NoCalls];
    }

    private static bool PrecedesLast(RequestTarget one) =>
        one is { Test.IsGenerated: true, IsPreparation: false } && one.Test.Report.Requests[^1].Number == one.Request.Number + 1;

    // An early request of a test has cheaper runs. But in a generated file, only the last but one has a competing request.
    private static (bool, int, int, bool, int) OrderOf(RequestTarget one) =>
        (one.IsPreparation, -one.Shape.Length, -one.ChangedColumns, !PrecedesLast(one), one.Test.IsGenerated ? 0 : one.Request.Number);

    // A request of the user does not replace a generated one, or the reverse: the user knows which values matter, and only a generated file
    // has a competing request of a second user.
    private static IEnumerable<RequestTarget> ToSearch(IEnumerable<RequestTarget> route)
    {
        ILookup<bool, RequestTarget> byOrigin = route.ToLookup(static one => one.Test.IsGenerated);
        RequestTarget[] ofUser = [.. WithNewCalls(byOrigin[false])];
        return ofUser.Concat(WithNewCalls(byOrigin[true].Where(one => ofUser is [] || !one.IsPreparation)));
    }

    private static IEnumerable<RequestTarget> WithNewCalls(IEnumerable<RequestTarget> route)
    {
        HashSet<(string, bool)> known = [];
        List<RequestTarget> chosen = [];
        foreach (RequestTarget target in route)
        {
            // The search generates a file for a branch that only lacks a call, such as the insert of a row that exists already.
            bool isOwnBranch = target is { Test.IsGenerated: true, IsPreparation: false }
                && !chosen.Exists(other => other.Shape.ToHashSet().SetEquals(target.Shape));
            if (chosen is [] || isOwnBranch || !known.IsSupersetOf(target.Shape))
            {
                chosen.Add(target);
                known.UnionWith(target.Shape);
                yield return target;
            }
        }
    }
}
