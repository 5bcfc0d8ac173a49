namespace SimGraph.Properties.Storage.Trees;

/// <summary>A write that has been started. Immutable.</summary>
/// <param name="Number">The write's number, which makes its values unique.</param>
/// <param name="Changes">The write's changes.</param>
/// <param name="IsAcknowledged">Whether the store reported it as durable.</param>
internal sealed record PendingBatch(ulong Number, IReadOnlyList<BatchEntry> Changes, bool IsAcknowledged)
{
    public string Describe() => $"write {Number}, {string.Join(' ', Changes.Take(8))}";
}
