namespace SimGraph.Transfer.Importing;

/// <summary>The result of an import.</summary>
/// <param name="Nodes">Nodes in the files, all of which are in the graph.</param>
/// <param name="Edges">Edges in the files, all of which are in the graph.</param>
/// <param name="Before">Commands that an earlier attempt had applied.</param>
/// <param name="Commands">The total number of commands.</param>
/// <param name="WasDone">True if an earlier import of the same files was complete, so that this one changed nothing.</param>
/// <param name="Index">The log index from which a state contains the entire import.</param>
/// <param name="Ignored">The parts of the files that were not imported.</param>
internal sealed record ImportSummary(
    long Nodes, long Edges, long Before, long Commands, bool WasDone, ulong Index, IReadOnlyList<IgnoredCount> Ignored)
{
    /// <summary>The elements of earlier imports that this attempt has deleted.</summary>
    public (long Nodes, long Edges) Deleted { get; init; }
}
