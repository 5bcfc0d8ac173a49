using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Targets;

namespace SimGraph.Rules.Search;

// A time limit can end a command at any moment, so the likeliest defects must come first. This class decides that order, on three
// levels: Turns orders the kinds of runs, ReadyIn the requests within a pass, and RankOf says which requests are likely to have a defect.
// The first passes within the search for generated requests follow that rank too.
//
// The order changes no run. A search depends only on its own results, and on those of the search that owns the SharedWork. Every shard
// knows the searches of all shards, because it may need that owner or a partner from another.
//
// These are the rules of the order:
// - While tests still wait for their first run, they share the time equally with pass 1. Later passes wait, because they need the requests
//   of all tests.
// - The earliest pass that has work comes first. Within it, a request with a suspected error comes first. The other requests take turns,
//   beginning with the routes that failed in the previous command, or whose code has changed since. Then their calls decide: a request
//   that reads a table and changes it precedes other writers, accounts, queries and the routes of packages.
// - A request confirms its suspected errors before it is screened further. A suspected warning waits at least for pass 2.
// - Screening judges each trial at once, so that it can postpone to pass 4 those that would probably repeat an error: the same fault with
//   the same requests, at another call. They return to their own pass if the error is not confirmed.
// - One request tries the faults of the background workers on behalf of all. The others begin pass 2 when it has listed those faults.
// - Before pass 3, each route gets simultaneous copies: two requests that run freely under the race detector.
//
// Without a limit, all trials run anyway, and each separate pass would repeat the set-up. So one screening then has passes 2 to 4, and
// simultaneous copies come last. A suite of at most 32 tests then runs all its tests first. If they reach only one route, one screening
// has all four passes.

/// <summary>Decides what runs next.</summary>
internal sealed class RunOrder(TrialSearchOptions options)
{
    private readonly List<RequestSearch> _all = [];
    private readonly List<(RequestSearch Search, int PlaceInRoute)> _scheduled = [];
    private RequestSearch? _ownerOfSharedWork;
    private bool _hasAllTests;

    public IReadOnlyList<RequestSearch> All => _all;

    /// <summary>See <see cref="TrialSearchOptions.SeparatePasses"/>.</summary>
    public IReadOnlyList<Pass> SeparatePasses { get; private set; } = options.SeparatePasses;

    /// <summary>Ranks a request by the calls that it has made. No name of a route or a table counts.</summary>
    public static RequestRank RankOf(RequestTarget target, TrialSearchOptions options)
    {
        // Compiled tests do not describe their routes, but a call from the application's own code has a source line.
        IReadOnlyList<ObservedCall> calls = target.Request.Calls;
        bool hasNoOwnCode = target.Request.IsHttp && calls is not [] && calls.All(static call => call.Source is null);
        if (hasNoOwnCode || options.InPackages.Contains(target.Request.Route))
        {
            return RequestRank.Package;
        }

        (string Table, ObservedCall[] LaterCalls)[] reads =
        [
            .. from call in calls.Index()
               where TableNames.ReadsTable(call.Item)
               from table in TableNames.ReadBy(call.Item).Except(target.Test.LoginTables)
               select (table, calls.Skip(call.Index + 1).ToArray()),
        ];
        bool changesWhatItReads = reads.Any(static read => read.LaterCalls.Any(call => TableNames.IsModified(read.Table, call)));
        return target switch
        {
            _ when changesWhatItReads => RequestRank.ChangesWhatItReads,
            _ when reads.Any(static read => read.LaterCalls.Any(static call => call.Writes)) => RequestRank.WritesAfterReading,
            _ when target.WrittenTables.Overlaps(target.Test.LoginTables) => RequestRank.Account,
            _ => target.Writes ? RequestRank.Writes : RequestRank.Query,
        };
    }

    /// <summary>Lists the kinds of runs. The first kind that has a run to start gets its turn.</summary>
    /// <param name="leadOfTrials">How much more time the trials have had than the first runs of tests.</param>
    /// <param name="hasRaced">Whether simultaneous copies have failed the previous command.</param>
    public IEnumerable<TurnKind> Turns(TimeSpan leadOfTrials, bool hasRaced)
    {
        // First runs and trials share the time. A suite with a container for each test could otherwise use a whole limit before any trial.
        TurnKind[] overdue = leadOfTrials > TimeSpan.Zero ? [TurnKind.FirstRun] : [];
        TurnKind[] failedBefore = hasRaced ? [TurnKind.SimultaneousCopies] : [];
        TurnKind[] early = [TurnKind.FirstPass, TurnKind.Generation, TurnKind.FirstRun, TurnKind.ServerError];

        // Later passes need the owner of the shared work and the partners, which are known when all tests have run.
        TurnKind[] late = !_hasAllTests ? []
            : options.RunsAllTrials ? [TurnKind.LaterPasses, TurnKind.SimultaneousCopies, TurnKind.RemainingFile]
            : [TurnKind.SecondPass, TurnKind.SimultaneousCopies, TurnKind.LaterPasses, TurnKind.RemainingFile];
        return [.. overdue, .. failedBefore, .. early, .. late];
    }

    /// <summary>Takes further searches of all shards. Returns those of this shard, the likeliest first.</summary>
    public RequestSearch[] Admit(RequestSearch[] searches, bool areLast)
    {
        // An earlier search may or may not have begun its first pass, so a change of its passes would depend on --jobs.
        bool areAll = areLast && _all is [];
        if (options.RunsAllTrials && areAll && searches.DistinctBy(static search => search.Log.Route).Count() == 1)
        {
            SeparatePasses = [];
        }

        _all.AddRange(searches);
        RequestSearch[] own = Array.FindAll(searches, search => options.Owns(search.Log.Route));
        Array.ForEach(own, search => Add(search.Log.Route));
        _hasAllTests = areLast;
        if (areLast && _scheduled is not [])
        {
            ChooseOwnerOfSharedWork();
        }

        return [.. own.OrderBy(static search => search.Rank)];
    }

    /// <summary>Schedules the searches of a route, unless that has been done.</summary>
    public void Add(Route route) => _scheduled.AddRange(
        [.. _all.Where(one => one.Log.Route == route).Select(static (search, place) => (search, place)).Except(_scheduled)]);

    /// <summary>Returns the searches that have reached a pass and have no run under way, the most urgent first.</summary>
    public IEnumerable<RequestSearch> ReadyIn(Pass pass) =>
        from one in pass == Pass.First || _hasAllTests ? _scheduled : []
        let search = one.Search
        where !search.IsRunning && NextPassOf(search) == pass && !search.Log.IsFinished
        orderby search.Rank == RequestRank.Package, !search.SuspectsError, RoundOf(search, one.PlaceInRoute, pass),
            options.UrgencyOf(search.Log.Route), search.Rank
        select search;

    /// <summary>Returns what a search may leave to the owner of the shared work; null while it must wait for that.</summary>
    public SharedWork? SharedWorkFor(RequestSearch search) =>
        ReferenceEquals(search.Target, _ownerOfSharedWork!.Target) ? SharedWork.None : _ownerOfSharedWork.Shared;

    // A search that waits for the shared work must not confirm a suspect of a later pass meanwhile, or its runs would depend on --jobs.
    private Pass NextPassOf(RequestSearch search) =>
        SeparatePasses.FirstOrDefault(pass => pass > search.Log.FinishedPass, Pass.Last);

    // Where a limit may end the pass, each request gets one run in each round, and each route comes before the second request of any.
    // Otherwise one route is finished after the other, which keeps few results in memory.
    private int RoundOf(RequestSearch search, int placeInRoute, Pass pass) =>
        SeparatePasses.Contains(pass) ? placeInRoute + search.RunsIn(pass) : 0;

    private void ChooseOwnerOfSharedWork()
    {
        // Under a deadline, the shards may reach different tests, so none can leave the workers to another.
        IEnumerable<RequestSearch> candidates = options.HasDeadline ? _scheduled.Select(static one => one.Search) : _all;

        // The trials of a host's start do not see its workers.
        _ownerOfSharedWork = candidates.MinBy(static search => (search.Target.Request.IsStart, search.Rank == RequestRank.Package))!;
        if (!options.Owns(_ownerOfSharedWork.Log.Route))
        {
            _ownerOfSharedWork = _ownerOfSharedWork.WithoutTrials();
            _scheduled.Add((_ownerOfSharedWork, 0));
        }
    }
}
