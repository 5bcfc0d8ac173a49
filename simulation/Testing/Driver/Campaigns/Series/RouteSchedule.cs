using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Testing.Driver.Faults;

namespace SimGraph.Hosting.Testing.Driver.Campaigns.Series;

/// <summary>
/// Decides which search has the next run. The order changes no run: a search depends only on its own results, and on the first screening
/// of the leader, which has the background work that all share.
/// </summary>
/// <param name="copies">The simultaneous copies of this shard.</param>
/// <param name="history">Knows the urgent routes.</param>
/// <param name="options">The shard and the limit.</param>
internal sealed class RouteSchedule(SimultaneousSeries copies, RouteHistory history, SuiteOptions options)
{
    // A further request of a route ranks with a further screening.
    private const int DepthPerRequest = 2;
    private const int DepthOfCopies = 1;

    private readonly Dictionary<RequestSearch, RequestSeries> _begun = [];
    private readonly List<(RequestSearch Search, int Depth)> _open = [];
    private readonly List<RequestSeries> _series = [];
    private readonly List<RequestSearch> _all = [];
    private readonly HashSet<RequestSearch> _scheduled = [];
    private readonly bool _isTimed = options is { OnlyTrials: false, Limit: not null };
    private RequestSearch? _leader;

    public int Runs => _series.Sum(static search => search.Runs) + copies.Runs;

    public TimeSpan Elapsed => new TimeSpan(_series.Sum(static search => search.Elapsed.Ticks)) + copies.Elapsed;

    /// <summary>Takes further searches of all shards, and schedules those of this one.</summary>
    public void Admit(RequestSearch[] searches)
    {
        _all.AddRange(searches);
        foreach (Route route in searches.Select(static search => search.Log.Route).Where(options.Owns))
        {
            Add(route);
        }

        if (_leader is null && _open is not [])
        {
            // Under a deadline, the shards may reach different tests, so none can leave the workers to another.
            RequestSearch first = options.Deadline is null ? _all[0] : _open[0].Search;
            _leader = options.Owns(first.Log.Route) ? first : first.WithoutTrials();
        }
    }

    /// <summary>Schedules the searches of a route, unless that has been done.</summary>
    public void Add(Route route)
    {
        foreach ((int index, RequestSearch search) in _all.Where(one => one.Log.Route == route).Index()
            .Where(one => _scheduled.Add(one.Item)))
        {
            search.DefersHosts = _isTimed && index == 0 && (_all.Count > 1 || options.Deadline is not null);
            _open.Add((search, index * DepthPerRequest));
        }
    }

    /// <summary>Schedules the finished searches again that have not tried all of their partners.</summary>
    public void ReopenForNewPartners()
    {
        foreach (RequestSearch search in _all.Where(static one => one is { Log.IsFinished: true, HasNewPartners: true }))
        {
            _begun.Remove(search);
            _open.RemoveAll(one => one.Search == search);
            _open.Add((search, Depth: 0));
            search.Log.Reopen();
        }
    }

    public RunSeries? Next()
    {
        RunSeries? waitingCopies = copies.HasMore ? copies : null;
        if (_leader is { Background: null })
        {
            return CanRun(_leader) ? SeriesOf(_leader) : waitingCopies;
        }

        _open.RemoveAll(static one => one.Search.Log.IsFinished);
        (RequestSearch Search, int Depth)[] ready = [.. _open.Where(one => CanRun(one.Search))];
        if (ready is [])
        {
            return waitingCopies;
        }

        (RequestSearch Search, int Depth) next = ready.MinBy(RankOf);
        return copies.HasMore && RankOfCopies().CompareTo(RankOf(next)) < 0 ? copies : SeriesOf(next.Search);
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
        TimeSpan perSearch = (Elapsed - copies.Elapsed) / (ended + begun);
        return (perSearch * Math.Max(0, open - begun)) + (Elapsed / Runs * copies.WaitingRuns);
    }

    // Without a limit, one route is finished after the other, which keeps few results in memory.
    private (bool IsInPackage, int Depth, RouteUrgency Urgency) RankOf((RequestSearch Search, int Depth) open) =>
        (IsInPackage(open.Search), _isTimed ? open.Depth + open.Search.Depth : 0, history.UrgencyOf(open.Search.Log.Route));

    // Compiled tests do not describe their routes, but a call from the application's own code has a source line.
    private bool IsInPackage(RequestSearch search) => options.InPackages.Contains(search.Log.Route)
        || (search.Target.Request is { IsHttp: true, Calls: [_, ..] calls } && calls.All(static call => call.Source is null));

    // The copies are one series, because the first route with a race confirms it.
    private (bool IsInPackage, int Depth, RouteUrgency Urgency) RankOfCopies()
    {
        if (history.HasRaced)
        {
            return (false, 0, RouteUrgency.Raced);
        }

        return (false, _isTimed ? DepthOfCopies : 0, RouteUrgency.Usual);
    }

    private bool CanRun(RequestSearch search) => !_begun.TryGetValue(search, out RequestSeries? series) || series.HasMore;

    private RequestSeries SeriesOf(RequestSearch search)
    {
        if (!_begun.TryGetValue(search, out RequestSeries? series))
        {
            RequestSearch? leader = search == _leader || search == _all[0] ? null : _leader;
            _begun[search] = series = new RequestSeries(search.Screen(leader?.Background ?? [], leader?.Survey).GetEnumerator());
            _series.Add(series);
        }

        return series;
    }
}
