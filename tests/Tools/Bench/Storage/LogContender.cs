namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>A log to benchmark.</summary>
/// <param name="Name">The name in the tables. Must say so if the log is not durable.</param>
/// <param name="TakesManyWriters">False if the log has no group commit.</param>
/// <param name="Blocks">True if an append blocks its thread; each writer then gets its own thread.</param>
/// <param name="OpenAsync">Creates an empty log in an existing, empty folder.</param>
internal sealed record LogContender(string Name, bool TakesManyWriters, bool Blocks, Func<string, Task<IMeasuredLog>> OpenAsync)
{
    /// <summary>True for the baseline. It replaces many writers with one write of all their records.</summary>
    public bool IsFloor { get; init; }
}
