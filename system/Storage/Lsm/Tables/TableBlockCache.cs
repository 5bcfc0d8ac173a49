using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Lsm.Tables;

/// <summary>The slots of one table's blocks in a <see cref="BlockCache"/>. Thread-safe.</summary>
[LongLived(RetentionReason.Data)]
internal sealed class TableBlockCache(BlockCache cache, int blocks)
{
    /// <summary>Written under the cache's lock, and read without it.</summary>
    internal CachedBlock?[] Places { get; } = new CachedBlock?[blocks];

    /// <summary>Guarded by the cache's lock.</summary>
    internal bool IsClosed { get; set; }

    /// <summary>Returns the block if it is cached, otherwise null.</summary>
    public TableBlock? Find(int index)
    {
        CachedBlock? cached = Volatile.Read(ref Places[index]);
        if (cached is null)
        {
            return null;
        }

        // Readers share this cache line, so write it only if the value changes.
        if (!Volatile.Read(ref cached.WasRead))
        {
            Volatile.Write(ref cached.WasRead, true);
        }

        cache.CountHit();
        return cached.Block;
    }

    public void CountMiss() => cache.CountMiss();

    /// <summary>Caches a block if possible; returns the block to use.</summary>
    public TableBlock Add(int index, TableBlock block) => cache.Add(this, index, block);

    /// <summary>Evicts all of the table's blocks.</summary>
    public void Close() => cache.Close(this);
}
