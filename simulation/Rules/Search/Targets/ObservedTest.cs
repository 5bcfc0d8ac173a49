using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;

namespace SimGraph.Rules.Search.Targets;

/// <summary>A test, with what its run without faults has shown.</summary>
internal sealed record ObservedTest(string Name, ObserveReport Report)
{
    public string Class { get; init; } = string.Empty;

    public bool HasPassed { get; init; } = true;

    /// <summary>The names of the tests that have run before it, on the same servers.</summary>
    public IReadOnlyList<string> Predecessors { get; init; } = [];

    /// <summary>Equal for the tests that may share a host, such as those of one collection of xunit.</summary>
    public string? Group { get; init; }

    /// <summary>Whether it is an <c>.http</c> file. That has no assertions, and needs a host with an empty database.</summary>
    public bool IsFile { get; init; }

    /// <summary>For a generated file: the route that it is meant to reach.</summary>
    public Route? Subject { get; init; }

    /// <summary>For a file: how many columns each of its requests has changed.</summary>
    public IReadOnlyList<int> ChangedColumns { get; init; } = [];

    /// <summary>For a generated file: the tables that registrations and logins read.</summary>
    public IReadOnlyList<string> LoginTables { get; init; } = [];

    /// <summary>For a generated file: the first passes that its requests have had during the search, by their numbers.</summary>
    public IReadOnlyList<(int Number, ScreenReport Report)> FirstPasses { get; init; } = [];

    public bool IsGenerated => Subject is not null;
}
