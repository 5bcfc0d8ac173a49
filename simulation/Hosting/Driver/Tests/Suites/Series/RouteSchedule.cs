using SimGraph.Hosting.Driver.Tests.Requests;
using SimGraph.Hosting.Requests.Routes;

namespace SimGraph.Hosting.Driver.Tests.Suites.Series;

/// <summary>
/// Decides which search has the next run. The order changes no run: a search depends only on its own results, and on the first screening
/// of the leader, which has the background work that all share.
/// </summary>
internal sealed class RouteSchedule
{
    // A further request of a route ranks with a further screening.
    private const int DepthPerRequest = 2;
    private const int DepthOfCopies = 1;

    private readonly Dictionary<RequestSearch, RequestSeries> _begun = [];
    private readonly List<(RequestSearch Search, int Depth)> _open = [];
    private readonly RequestSearch[] _all;
    private readonly RequestSearch? _leader;
    private readonly SimultaneousSeries _copies;
    private readonly RouteHistory _history;
    private readonly bool _isTimed;
    private readonly HashSet<Route> _routes = [];

    /// <param name="all">The searches of all shards.</param>
    /// <param name="copies">The simultaneous copies of this shard.</param>
    /// <param name="history">Knows the urgent routes.</param>
    /// <param name="options">The shard and the limit.</param>
    public RouteSchedule(RequestSearch[] all, SimultaneousSeries copies, RouteHistory history, SuiteOptions options)
    {
        (_all, _copies, _history) = (all, copies, history);
        _isTimed = options is { OnlyTrials: false, Limit: not null };
        foreach (Route route in all.Select(static search => search.Log.Route).Where(options.Owns))
        {
            Add(route);
        }

        if (_open is not [])
        {
            _leader = options.Owns(all[0].Log.Route) ? all[0] : all[0].WithoutTrials();
        }
    }

    public int Runs => _begun.Values.Sum(static search => search.Runs) + _copies.Runs;

    public TimeSpan Elapsed => new TimeSpan(_begun.Values.Sum(static search => search.Elapsed.Ticks)) + _copies.Elapsed;

    /// <summary>Schedules the searches of a route, unless that has been done.</summary>
    public void Add(Route route)
    {
        if (!_routes.Add(route))
        {
            return;
        }

        foreach ((int index, RequestSearch search) in _all.Where(one => one.Log.Route == route).Index())
        {
            search.DefersHosts = _isTimed && index == 0 && _all.Length > 1;
            _open.Add((search, index * DepthPerRequest));
        }
    }

    public RunSeries? Next()
    {
        RunSeries? copies = _copies.HasMore ? _copies : null;
        if (_leader is { Background: null })
        {
            return CanRun(_leader) ? SeriesOf(_leader) : copies;
        }

        // The snapshot of a search also serves the copies. But their results count in order, so a time limit could discard them.
        if (!_isTimed && copies is not null && _copies.Prefer(FinishedRoutes()))
        {
            return copies;
        }

        _open.RemoveAll(static one => one.Search.Log.IsFinished);
        (RequestSearch Search, int Depth)[] ready = [.. _open.Where(one => CanRun(one.Search))];
        if (ready is [])
        {
            return copies;
        }

        (RequestSearch Search, int Depth) next = ready.MinBy(RankOf);
        return copies is not null && RankOfCopies().CompareTo(RankOf(next)) < 0 ? copies : SeriesOf(next.Search);
    }

    /// <summary>Estimates the time of the remaining runs from the searches that have ended; null until one has.</summary>
    public TimeSpan? WorkLeft()
    {
        int ended = _begun.Keys.Count(static search => search.Log.IsFinished);
        if (ended == 0)
        {
            return null;
        }

        // Short searches end first, so the time of the begun ones counts too.
        int open = _open.Count(static one => !one.Search.Log.IsFinished);
        double begun = (_begun.Count - ended) / 2.0;
        TimeSpan perSearch = (Elapsed - _copies.Elapsed) / (ended + begun);
        return (perSearch * Math.Max(0, open - begun)) + (Elapsed / Runs * _copies.WaitingRuns);
    }

    // Without a limit, one route is finished after the other, which keeps few results in memory.
    private (int Depth, RouteUrgency Urgency) RankOf((RequestSearch Search, int Depth) open) =>
        (_isTimed ? open.Depth + open.Search.Depth : 0, _history.UrgencyOf(open.Search.Log.Route));

    // The copies are one series, because the first route with a race confirms it.
    private (int Depth, RouteUrgency Urgency) RankOfCopies()
    {
        if (_history.HasRaced)
        {
            return (0, RouteUrgency.Raced);
        }

        return (_isTimed ? DepthOfCopies : 0, RouteUrgency.Usual);
    }

    private IEnumerable<Route> FinishedRoutes() => from one in _open where one.Search.Log.IsFinished select one.Search.Log.Route;

    private bool CanRun(RequestSearch search) => !_begun.TryGetValue(search, out RequestSeries? series) || series.HasMore;

    private RequestSeries SeriesOf(RequestSearch search)
    {
        if (!_begun.TryGetValue(search, out RequestSeries? series))
        {
            RequestSearch? leader = search == _leader || search == _all[0] ? null : _leader;
            _begun[search] = series = new RequestSeries(search.Screen(leader?.Background ?? [], leader?.Survey).GetEnumerator());
        }

        return series;
    }
}
