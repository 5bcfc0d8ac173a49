using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>How much of an application has met faults. A method that tests call directly counts as a route.</summary>
internal sealed record RouteTotals
{
    /// <summary>The routes of the hosts that the tests have started, except those in the next two lists.</summary>
    public IReadOnlyList<RouteCoverage> Coverage { get; init; } = [];

    /// <summary>The routes of this shard that <see cref="SuiteOptions.Routes"/> leaves out.</summary>
    public IReadOnlyList<Route> Unselected { get; init; } = [];

    public IReadOnlyList<Route> OfOtherShards { get; init; } = [];

    /// <summary>Those of <see cref="SuiteOptions.AcceptedTables"/> that a request has changed.</summary>
    public IReadOnlyList<string> UsedAcceptedTables { get; init; } = [];

    /// <summary>The routes of which simultaneous copies have run.</summary>
    public IReadOnlyList<Route> SimultaneousRoutes { get; init; } = [];

    public int Calls { get; init; }

    public int Trials { get; init; }

    public int Runs { get; init; }

    /// <summary>The real time of the runs.</summary>
    public TimeSpan Elapsed { get; init; }

    /// <summary>Several test assemblies may test the same application.</summary>
    public RouteTotals Plus(RouteTotals? next) => next is null ? this : new()
    {
        Coverage = RouteCoverage.Merge([.. Coverage, .. next.Coverage]),
        Unselected = [.. Unselected.Union(next.Unselected)],
        OfOtherShards = [.. OfOtherShards.Union(next.OfOtherShards)],
        UsedAcceptedTables = [.. UsedAcceptedTables.Union(next.UsedAcceptedTables)],
        SimultaneousRoutes = [.. SimultaneousRoutes.Union(next.SimultaneousRoutes)],
        Calls = Calls + next.Calls,
        Trials = Trials + next.Trials,
        Runs = Runs + next.Runs,
        Elapsed = Elapsed + next.Elapsed,
    };
}
