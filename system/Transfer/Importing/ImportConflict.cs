namespace SimGraph.Transfer.Importing;

/// <summary>An earlier import whose elements a new one would duplicate.</summary>
/// <param name="Record">The earlier import.</param>
/// <param name="Reason">Tells the user what the two have in common.</param>
internal sealed record ImportConflict(ImportRecord Record, string Reason)
{
    /// <summary>It has the same files, or a node with the same labels and the same id or properties.</summary>
    public bool IsCertain { get; init; }

    /// <summary>The nodes that are similar have the same labels.</summary>
    public bool HasSameLabels { get; init; }

    /// <summary>The new files are edge lists that only refer to its nodes, and so cannot replace it.</summary>
    public bool NeedsItsNodes { get; init; }
}
