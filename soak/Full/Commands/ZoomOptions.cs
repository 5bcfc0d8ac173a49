namespace SimGraph.Soak.Commands;

internal sealed record ZoomOptions
{
    /// <summary>How many of the last calls are replayed if no window is given.</summary>
    public const int DefaultCalls = 200;

    public required string Machine { get; init; }

    public required string Component { get; init; }

    /// <summary>The window's first step.</summary>
    public required long? From { get; init; }

    /// <summary>The first step after the window.</summary>
    public required long? Until { get; init; }

    public required int Schedules { get; init; }

    /// <summary>The file for the calls; null for a generated name in the artifacts folder.</summary>
    public required string? Output { get; init; }

    /// <summary>Whether the rewritten program is built first.</summary>
    public required bool Build { get; init; }

    /// <exception cref="UsageException">The component is unknown, or the window is empty.</exception>
    public void Validate(IReadOnlyList<string> components)
    {
        if (!components.Contains(Component))
        {
            throw new UsageException($"--component: there is no '{Component}'; there are: {string.Join(", ", components)}");
        }

        if (From >= Until)
        {
            throw new UsageException($"--from {From} is not before --until {Until}: there is no step between them");
        }
    }
}
