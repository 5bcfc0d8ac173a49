using SimGraph.Rules.Generation;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>What one run of the search for requests does.</summary>
internal sealed record GenerationJob
{
    /// <summary>The routes and files that it leaves out, because one of their requests has ended an earlier run.</summary>
    public IReadOnlyList<string> Omitted { get; init; } = [];

    /// <summary>The names of the tests whose first pass an earlier run has begun.</summary>
    public IReadOnlyList<string> Screened { get; init; } = [];

    /// <summary>See <see cref="FirstPasses.Pauses"/>.</summary>
    public SearchPauses Pauses { get; init; }

    /// <summary>Whether any route gets its first pass.</summary>
    public bool RunsFirstPasses { get; init; } = true;

    /// <summary>Each is a <see cref="RoutePattern"/>. If there are any, it only searches for the routes that match.</summary>
    public IReadOnlyList<string> Routes { get; init; } = [];

    /// <summary>The routes that other tests have tried already.</summary>
    public IReadOnlyList<Route> Covered { get; init; } = [];

    /// <summary>Ends it early; null if it has no limit.</summary>
    public SearchLimit? Limit { get; init; }

    /// <summary>See <see cref="RequestPlan.AcceptedTables"/>.</summary>
    public IReadOnlyList<string> AcceptedTables { get; init; } = [];

    public Shortcuts Shortcuts { get; init; }

    public bool IsWanted(Route route) =>
        !Covered.Contains(route) && (Routes is [] || Routes.Any(pattern => RoutePattern.Matches(pattern, route)));

    /// <summary>Removes what a later command may change and still reuse the run. A missing first pass then runs alone.</summary>
    public GenerationJob WithoutLimits() => this with { RunsFirstPasses = true, Limit = null };
}
