using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

/// <summary>What a <see cref="TrialSearch"/> tries, and how it divides that into runs.</summary>
internal sealed record TrialSearchOptions
{
    /// <summary>
    /// The passes that get runs of their own, in ascending order. One that is missing is screened together with the next, which saves a
    /// set-up for each request. <see cref="Pass.Last"/> always follows.
    /// </summary>
    public IReadOnlyList<Pass> SeparatePasses { get; init; } = [Pass.First, Pass.Second, Pass.Third];

    /// <summary>
    /// Whether no limit ends the search. Passes then only keep one route from delaying another, so a single route has no separate ones.
    /// </summary>
    public bool RunsAllTrials { get; init; }

    /// <summary>Whether a time limit may stop a run, and may keep tests from being observed.</summary>
    public bool HasDeadline { get; init; }

    /// <summary>Whether any shard searches a route.</summary>
    public Func<Route, bool> IsWanted { get; init; } = static _ => true;

    /// <summary>Whether a route belongs to this shard.</summary>
    public Func<Route, bool> Owns { get; init; } = static _ => true;

    public Func<Route, RouteUrgency> UrgencyOf { get; init; } = static _ => RouteUrgency.Usual;

    /// <summary>The routes that are known to lie wholly in a package. See <see cref="RequestRank.Package"/>.</summary>
    public IReadOnlyList<Route> InPackages { get; init; } = [];

    /// <summary>See <see cref="RequestPlan.AcceptedTables"/>.</summary>
    public IReadOnlyList<string> AcceptedTables { get; init; } = [];

    public Shortcuts Shortcuts { get; init; } = Shortcuts.All;
}
