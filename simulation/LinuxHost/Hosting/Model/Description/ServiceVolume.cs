namespace SimGraph.Hosting;

/// <summary>A folder or file of a service that outlasts an upgrade. Writes go to the machine's simulated disk.</summary>
/// <param name="Target">The full path at which the program sees it.</param>
/// <param name="Source">The real folder or file with the initial content, which is never changed; null for an empty folder.</param>
public sealed record ServiceVolume(string Target, string? Source = null)
{
    /// <summary>Whether writes fail.</summary>
    public bool IsReadOnly { get; init; }
}
