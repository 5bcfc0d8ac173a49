// Caches decoded blocks up to a byte limit. Each open table has a TableBlockCache with one slot per block, so a hit is one array access: no
// hash, no lock, and no way to get another table's block. A lock guards only insertion and eviction. Eviction uses CLOCK: a hand sweeps
// over all cached blocks and evicts a block that was not read since the previous sweep. An evicted block stays alive as long as a reader
// holds a slice of it.
// Source: Corbató, "A Paging Experiment with the Multics System" (1968).

using SimGraph.Runtime;

namespace SimGraph.Storage.Lsm.Tables;

/// <summary>Recently read table blocks, up to a byte limit. Thread-safe.</summary>
internal sealed class BlockCache
{
    // Memory that a block costs in addition to its bytes: three small objects.
    private const int OverheadBytes = 160;
    private readonly object _gate = new();
    private CachedBlock? _hand;
    private long _bytes;
    private long _count;
    private long _hits;
    private long _misses;

    public BlockCache(long capacityBytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(capacityBytes);
        CapacityBytes = capacityBytes;
    }

    public long CapacityBytes { get; }

    public long Bytes => Interlocked.Read(ref _bytes);

    public long Count => Interlocked.Read(ref _count);

    public long Hits => Interlocked.Read(ref _hits);

    public long Misses => Interlocked.Read(ref _misses);

    internal void CountHit() => Interlocked.Increment(ref _hits);

    internal void CountMiss() => Interlocked.Increment(ref _misses);

    /// <summary>Caches a block, unless it is already cached, is too large, or its table is closed. Returns the block to use.</summary>
    internal TableBlock Add(TableBlockCache blockCache, int index, TableBlock block)
    {
        long bytes = block.Array.Length + OverheadBytes;
        lock (_gate)
        {
            // A single block must not evict an entire working set.
            if (blockCache.IsClosed || bytes > CapacityBytes / 4)
            {
                return block;
            }

            if (blockCache.Places[index] is { } present)
            {
                return present.Block;
            }

            MakeRoom(bytes);
            var cached = new CachedBlock(blockCache, index, block, bytes);
            Insert(cached);
            Volatile.Write(ref blockCache.Places[index], cached);
            return block;
        }
    }

    /// <summary>Evicts all blocks of a table, and refuses any further ones.</summary>
    internal void Close(TableBlockCache blockCache)
    {
        lock (_gate)
        {
            blockCache.IsClosed = true;
            for (int index = 0; index < blockCache.Places.Length; index++)
            {
                if (blockCache.Places[index] is { } cached)
                {
                    Remove(cached);
                }
            }
        }
    }

    // Readers may set marks as fast as the hand clears them, so marks are ignored after two full sweeps.
    private void MakeRoom(long bytes)
    {
        long spared = 2 * _count;
        while (_bytes + bytes > CapacityBytes && _hand is { } candidate)
        {
            if (Volatile.Read(ref candidate.WasRead) && spared-- > 0)
            {
                Volatile.Write(ref candidate.WasRead, false);
                _hand = candidate.Next;
            }
            else
            {
                Remove(candidate);
            }
        }
    }

    private void Insert(CachedBlock cached)
    {
        if (_hand is { } hand)
        {
            // Insert just before the hand in the ring, so that the hand reaches this block last.
            cached.Next = hand;
            cached.Previous = hand.Previous;
            hand.Previous.Next = cached;
            hand.Previous = cached;
        }
        else
        {
            _hand = cached;
        }

        Interlocked.Add(ref _bytes, cached.Bytes);
        Interlocked.Increment(ref _count);
    }

    private void Remove(CachedBlock cached)
    {
        Invariant.Check(ReferenceEquals(cached.Owner.Places[cached.Index], cached), "a cached block is not in its place");
        Volatile.Write(ref cached.Owner.Places[cached.Index], null);
        if (ReferenceEquals(cached.Next, cached))
        {
            _hand = null;
        }
        else
        {
            _hand = ReferenceEquals(_hand, cached) ? cached.Next : _hand;
            cached.Previous.Next = cached.Next;
            cached.Next.Previous = cached.Previous;
        }

        Interlocked.Add(ref _bytes, -cached.Bytes);
        Interlocked.Decrement(ref _count);
        cached.Lease?.Dispose();
    }
}
