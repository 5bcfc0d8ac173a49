namespace SimGraph.Storage.Graph;

/// <summary>The limits of applying one command. Only the scenarios lower them, so that small graphs reach them.</summary>
internal sealed record CommandLimits
{
    public static CommandLimits Default { get; } = new();

    /// <inheritdoc cref="GraphLimits.SideEffectsPerCommandMax"/>
    public int SideEffectsMax { get; init; } = GraphLimits.SideEffectsPerCommandMax;

    /// <inheritdoc cref="GraphLimits.RewrittenBytesPerCommandMax"/>
    public int RewrittenBytesMax { get; init; } = GraphLimits.RewrittenBytesPerCommandMax;

    /// <summary>Stored bytes of the unpinned elements in memory; a single element may exceed it. It affects no result.</summary>
    public int LoadedBytesMax { get; init; } = 4 * 1024 * 1024;

    /// <summary>
    /// A changed element with at least this many stored bytes stays in memory, because decoding it for each operation would be slow.
    /// <see cref="RewrittenBytesMax"/> bounds the sum of such elements. It affects no result.
    /// </summary>
    public int PinnedElementBytesMin { get; init; } = 64 * 1024;

    /// <summary>Distinct labels whose counts are in memory at once. It affects no result.</summary>
    public int CountedLabelsMax { get; init; } = 64 * 1024;
}
