using SimGraph.Hosting.Driver.Requests;

namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>
/// Decides which sweep has the next run. The order changes no run: a sweep depends only on its own results, and on the first screening of
/// the leader, which has the background work that all share.
/// </summary>
internal sealed class SweepSchedule
{
    // A further request of a route ranks with a further screening.
    private const int DepthPerRequest = 2;
    private const int DepthOfCopies = 1;

    private readonly Dictionary<RequestSweep, SweepTrial> _begun = [];
    private readonly List<(RequestSweep Sweep, int Depth)> _open = [];
    private readonly RequestSweep[] _all;
    private readonly RequestSweep? _leader;
    private readonly SimultaneousTrial _copies;
    private readonly RouteHistory _history;
    private readonly bool _isTimed;
    private readonly HashSet<string> _routes = [];

    /// <param name="all">The sweeps of all shards.</param>
    /// <param name="copies">The simultaneous copies of this shard.</param>
    /// <param name="history">Knows the urgent routes.</param>
    /// <param name="options">The shard and the limit.</param>
    public SweepSchedule(RequestSweep[] all, SimultaneousTrial copies, RouteHistory history, SuiteOptions options)
    {
        (_all, _copies, _history) = (all, copies, history);
        _isTimed = options is { OnlySweeps: false, Limit: not null };
        foreach (string route in all.Select(static sweep => sweep.Log.Route).Where(options.Owns))
        {
            Add(route);
        }

        if (_open is not [])
        {
            _leader = options.Owns(all[0].Log.Route) ? all[0] : all[0].WithoutTrials();
        }
    }

    public int Runs => _begun.Values.Sum(static sweep => sweep.Runs) + _copies.Runs;

    public TimeSpan Elapsed => new TimeSpan(_begun.Values.Sum(static sweep => sweep.Elapsed.Ticks)) + _copies.Elapsed;

    /// <summary>Schedules the sweeps of a route, unless that has been done.</summary>
    public void Add(string route)
    {
        if (!_routes.Add(route))
        {
            return;
        }

        foreach ((int index, RequestSweep sweep) in _all.Where(one => one.Log.Route == route).Index())
        {
            sweep.DefersHosts = _isTimed && index == 0 && _all.Length > 1;
            _open.Add((sweep, index * DepthPerRequest));
        }
    }

    public Trial? Next()
    {
        Trial? copies = _copies.HasMore ? _copies : null;
        if (_leader is { Background: null })
        {
            return CanRun(_leader) ? TrialOf(_leader) : copies;
        }

        // The snapshot of a sweep also serves the copies. But their results count in order, so a time limit could discard them.
        if (!_isTimed && copies is not null && _copies.Prefer(FinishedRoutes()))
        {
            return copies;
        }

        _open.RemoveAll(static one => one.Sweep.Log.IsFinished);
        (RequestSweep Sweep, int Depth)[] ready = [.. _open.Where(one => CanRun(one.Sweep))];
        if (ready is [])
        {
            return copies;
        }

        (RequestSweep Sweep, int Depth) next = ready.MinBy(RankOf);
        return copies is not null && RankOfCopies().CompareTo(RankOf(next)) < 0 ? copies : TrialOf(next.Sweep);
    }

    /// <summary>Estimates the time of the remaining runs from the sweeps that have ended; null until one has.</summary>
    public TimeSpan? WorkLeft()
    {
        int ended = _begun.Keys.Count(static sweep => sweep.Log.IsFinished);
        if (ended == 0)
        {
            return null;
        }

        // Short sweeps end first, so the time of the begun ones counts too.
        int open = _open.Count(static one => !one.Sweep.Log.IsFinished);
        double begun = (_begun.Count - ended) / 2.0;
        TimeSpan perSweep = (Elapsed - _copies.Elapsed) / (ended + begun);
        return (perSweep * Math.Max(0, open - begun)) + (Elapsed / Runs * _copies.WaitingRuns);
    }

    // Without a limit, one route is finished after the other, which keeps few results in memory.
    private (int Depth, RouteUrgency Urgency) RankOf((RequestSweep Sweep, int Depth) open) =>
        (_isTimed ? open.Depth + open.Sweep.Depth : 0, _history.UrgencyOf(open.Sweep.Log.Route));

    // The copies are one series, because the first route with a race confirms it.
    private (int Depth, RouteUrgency Urgency) RankOfCopies()
    {
        if (_history.HasRaced)
        {
            return (0, RouteUrgency.Raced);
        }

        return (_isTimed ? DepthOfCopies : 0, RouteUrgency.Usual);
    }

    private IEnumerable<string> FinishedRoutes() => from one in _open where one.Sweep.Log.IsFinished select one.Sweep.Log.Route;

    private bool CanRun(RequestSweep sweep) => !_begun.TryGetValue(sweep, out SweepTrial? trial) || trial.HasMore;

    private SweepTrial TrialOf(RequestSweep sweep)
    {
        if (!_begun.TryGetValue(sweep, out SweepTrial? trial))
        {
            RequestSweep? leader = sweep == _leader || sweep == _all[0] ? null : _leader;
            _begun[sweep] = trial = new SweepTrial(sweep.Screen(leader?.Background ?? [], leader?.Survey).GetEnumerator());
        }

        return trial;
    }
}
