namespace SimGraph.Simulation.Reports;

/// <summary>A line of the user's code.</summary>
/// <param name="Path">The full path of a file on this machine.</param>
/// <param name="Line">Counted from 1.</param>
internal sealed record SourceLocation(string Path, int Line)
{
    /// <summary>Whether the file has been edited since its build, so that the line may have moved.</summary>
    public bool IsOutdated { get; init; }
}
