using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Lsm.Tables;

/// <summary>A block's entry in the ring of a <see cref="BlockCache"/>, whose lock guards the links.</summary>
internal sealed class CachedBlock
{
    /// <summary>Set by readers without a lock; cleared when the clock hand passes.</summary>
    public bool WasRead;

    public CachedBlock(TableBlockCache blockCache, int index, TableBlock block, long bytes)
    {
        Owner = blockCache;
        Index = index;
        Block = block;
        Bytes = bytes;
        Next = Previous = this;
    }

    public TableBlockCache Owner { get; }

    public int Index { get; }

    public TableBlock Block { get; }

    public long Bytes { get; }

    public CachedBlock Next { get; set; }

    public CachedBlock Previous { get; set; }

    /// <summary>Ends when the block leaves the cache. Null in production.</summary>
    public IDisposable? Lease { get; } = StopObserver.Current?.BeginLease("a cached block");
}
