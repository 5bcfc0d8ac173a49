using SimGraph.Hosting.Model.Coverage;

namespace SimGraph.Hosting.Driver.Suites;

/// <summary>How much of an application has met faults. A method that tests call directly counts as a route.</summary>
internal sealed record SweepTotals
{
    /// <summary>All routes of the hosts that the tests have started.</summary>
    public IReadOnlyList<string> Routes { get; init; } = [];

    /// <summary>The routes with any request.</summary>
    public IReadOnlyList<string> Reached { get; init; } = [];

    /// <summary>The routes at which a fault has struck.</summary>
    public IReadOnlyList<string> Tried { get; init; } = [];

    /// <summary>The routes that had trials left when the time ended.</summary>
    public IReadOnlyList<string> Unfinished { get; init; } = [];

    /// <summary>Sentences about what could not be tried or observed.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The state of each route.</summary>
    public IReadOnlyList<RouteCoverage> Coverage =>
    [
        .. Routes.Union(Reached).Select(route => new RouteCoverage(route)
        {
            IsReached = Reached.Contains(route),
            Trials = Tried.Contains(route) ? 1 : 0,
            Gaps = Unfinished.Contains(route) ? [new(GapKind.Unfinished, "The time has ended before all trials.", "Allow more with --time.")]
                : [.. Notes.Select(static note => new CoverageGap(GapKind.NotCompared, note, string.Empty))],
        }),
    ];

    public int Calls { get; init; }

    public int Trials { get; init; }

    public int Runs { get; init; }

    /// <summary>The real time of the runs.</summary>
    public TimeSpan Elapsed { get; init; }

    /// <summary>Several test assemblies may test the same application.</summary>
    public SweepTotals Plus(SweepTotals? next) => next is null ? this : new()
    {
        Routes = [.. Routes.Union(next.Routes)],
        Reached = [.. Reached.Union(next.Reached)],
        Tried = [.. Tried.Union(next.Tried)],
        Unfinished = [.. Unfinished.Union(next.Unfinished)],
        Notes = [.. Notes.Union(next.Notes)],
        Calls = Calls + next.Calls,
        Trials = Trials + next.Trials,
        Runs = Runs + next.Runs,
        Elapsed = Elapsed + next.Elapsed,
    };
}
