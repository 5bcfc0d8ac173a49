namespace SimGraph.Transfer.Importing;

/// <summary>The result of an import.</summary>
/// <param name="Nodes">Nodes in the files, all of which are in the graph.</param>
/// <param name="Edges">Edges in the files, all of which are in the graph.</param>
/// <param name="Ignored">The parts of the files that were not imported.</param>
internal sealed record ImportSummary(long Nodes, long Edges, IReadOnlyList<IgnoredCount> Ignored)
{
    /// <summary>The elements that are new.</summary>
    public (long Nodes, long Edges) Added { get; init; }

    /// <summary>The elements of the files that an import with a key has found in the graph.</summary>
    public (long Nodes, long Edges) Matched { get; init; }

    /// <summary>Commands that an earlier attempt had applied.</summary>
    public long Before { get; init; }

    /// <summary>True if an earlier import of the same files was complete, so that this one did not add them again.</summary>
    public bool WasDone { get; init; }

    /// <summary>The log index from which a state contains the entire import.</summary>
    public ulong Index { get; init; }
}
