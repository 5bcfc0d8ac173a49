namespace SimGraph.Simulation.Suites.Zoom;

/// <summary>The first line of a zoom file, which identifies the run and the window.</summary>
internal sealed record ZoomHead
{
    public const string CurrentFormat = "simgraph-zoom 1";

    public required string Format { get; init; }

    public required string Scenario { get; init; }

    public required string Profile { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>The violation of the simulated run; null if it passed.</summary>
    public string? Violation { get; init; }

    public required string Machine { get; init; }

    public required string Component { get; init; }

    /// <summary>The window's first step.</summary>
    public required long From { get; init; }

    /// <summary>The first step after the window.</summary>
    public required long Until { get; init; }

    /// <summary>The number of older calls in the window that the file omits.</summary>
    public required int LeftOut { get; init; }
}
