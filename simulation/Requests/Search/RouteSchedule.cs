using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Routes;

namespace SimGraph.Hosting.Requests.Search;

// The order changes no run: a search depends only on its own results, and on those of the leader, which is the search that has the
// SharedWork. Every shard knows the searches of all shards, because it may need the leader or a partner of another.

/// <summary>Orders the searches within a pass.</summary>
internal sealed class RouteSchedule(TrialSearchOptions options)
{
    private readonly List<RequestSearch> _all = [];
    private readonly List<(RequestSearch Search, int PlaceInRoute)> _scheduled = [];
    private RequestSearch? _leader;

    public IReadOnlyList<RequestSearch> All => _all;

    /// <summary>See <see cref="TrialSearchOptions.SeparatePasses"/>.</summary>
    public IReadOnlyList<Pass> SeparatePasses { get; private set; } = options.SeparatePasses;

    /// <summary>Takes further searches of all shards, and schedules those of this one.</summary>
    public void Admit(RequestSearch[] searches, bool areLast)
    {
        // An earlier search may or may not have begun its first pass, so a change of its passes would depend on --jobs.
        bool areAll = areLast && _all is [];
        if (options.RunsAllTrials && areAll && searches.DistinctBy(static search => search.Log.Route).Count() == 1)
        {
            SeparatePasses = [];
        }

        _all.AddRange(searches);
        foreach (Route route in searches.Select(static search => search.Log.Route).Where(options.Owns))
        {
            Add(route);
        }

        if (areLast && _scheduled is not [])
        {
            ChooseLeader();
        }
    }

    /// <summary>Schedules the searches of a route, unless that has been done.</summary>
    public void Add(Route route) => _scheduled.AddRange(
        [.. _all.Where(one => one.Log.Route == route).Select(static (search, place) => (search, place)).Except(_scheduled)]);

    /// <summary>Returns the searches that have reached a pass and have no run under way, the most urgent first.</summary>
    public IEnumerable<RequestSearch> ReadyIn(Pass pass)
    {
        // Later passes need the leader and the partners, which are known when all tests have run.
        if (pass > Pass.First && _leader is null)
        {
            return [];
        }

        return
            from one in _scheduled
            let search = one.Search
            where !search.IsRunning && NextPassOf(search) == pass && !search.Log.IsFinished
            orderby IsInPackage(search), !search.SuspectsError, TurnOf(search, one.PlaceInRoute, pass), options.UrgencyOf(search.Log.Route)
            select search;
    }

    /// <summary>Returns what a search may leave to the leader; null while it must wait for that.</summary>
    public SharedWork? SharedWorkFor(RequestSearch search) =>
        ReferenceEquals(search.Target, _leader!.Target) ? SharedWork.None : _leader.Shared;

    // A search that waits for the leader must not confirm a suspect of a later pass meanwhile, or its runs would depend on --jobs.
    private Pass NextPassOf(RequestSearch search) =>
        SeparatePasses.FirstOrDefault(pass => pass > search.Log.FinishedPass, Pass.Last);

    // Where a limit may end the pass, the requests take turns, and each route comes before the second request of any. Otherwise one
    // route is finished after the other, which keeps few results in memory.
    private int TurnOf(RequestSearch search, int placeInRoute, Pass pass) =>
        SeparatePasses.Contains(pass) ? placeInRoute + search.RunsIn(pass) : 0;

    private void ChooseLeader()
    {
        // Under a deadline, the shards may reach different tests, so none can leave the workers to another.
        IEnumerable<RequestSearch> candidates = options.HasDeadline ? _scheduled.Select(static one => one.Search) : _all;

        // The trials of a host's start do not see its workers.
        _leader = candidates.MinBy(static search => search.Target.Request.IsStart)!;
        if (!options.Owns(_leader.Log.Route))
        {
            _leader = _leader.WithoutTrials();
            _scheduled.Add((_leader, 0));
        }
    }

    // Compiled tests do not describe their routes, but a call from the application's own code has a source line.
    private bool IsInPackage(RequestSearch search) => options.InPackages.Contains(search.Log.Route)
        || (search.Target.Request is { IsHttp: true, Calls: [_, ..] calls } && calls.All(static call => call.Source is null));
}
