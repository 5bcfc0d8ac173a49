// An open table. The index, filter and range tombstones are in memory; data blocks come from the cache or from one positional read each, so
// any number of lookups and cursors can run concurrently and independently.
// Faults: a table is durable before anything refers to it, so any inconsistency is corruption and is reported with its location. A failed
// read throws the disk's exception, has no side effects, and may be retried.

using System.Runtime.CompilerServices;
using K4os.Compression.LZ4;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Pooling;

namespace SimGraph.Storage.Lsm.Tables;

/// <summary>Reads one table. Thread-safe; a cursor has one owner.</summary>
internal sealed class TableReader : IAsyncDisposable
{
    private readonly IFile _file;
    private readonly TableParts _parts;
    private readonly TableBlockCache _blockCache;

    private TableReader(IFile file, ulong number, TableParts parts, BlockCache cache)
    {
        _file = file;
        Number = number;
        _parts = parts;
        _blockCache = new TableBlockCache(cache, parts.Index.Count);
    }

    public ulong Number { get; }

    public TableSummary Summary => _parts.Summary;

    /// <summary>The memory of the index and the filter.</summary>
    public long MemoryBytes => _parts.Index.MemoryBytes + _parts.Filter.MemoryBytes;

    /// <summary>The range tombstones, ordered by start, then by end, then by descending sequence.</summary>
    public IReadOnlyList<RangeTombstone> RangeTombstones => _parts.RangeTombstones;

    /// <summary>Whether reads that fill the cache yield their thread first: on Unix, a file read blocks its thread.</summary>
    public bool YieldsBeforeReads { get; set; }

    /// <summary>Called with damage that any read finds, before it is thrown.</summary>
    public Action<LsmCorruptException>? OnDamage { get; set; }

    internal string Path => _file.Path;

    internal TableIndex Index => _parts.Index;

    /// <summary>Opens a table, and reads its index, filter and range tombstones into memory.</summary>
    /// <exception cref="LsmCorruptException">The file is damaged, or is not the table with this number and length.</exception>
    /// <exception cref="DiskException">The file is missing or could not be read.</exception>
    public static async Task<TableReader> OpenAsync(
        IDisk disk, string path, ulong number, long expectedLength, BlockCache cache, CancellationToken cancellationToken)
    {
        IFile file = await disk.OpenAsync(path, FileOpenMode.Existing, cancellationToken);
        try
        {
            TableParts parts = await TableParts.ReadAsync(file, number, expectedLength, cancellationToken);
            return new TableReader(file, number, parts, cache);
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    /// <summary>The key hash for the filter. It is the same for all tables, so a lookup in many tables hashes its key once.</summary>
    public static ulong HashOf(ReadOnlySpan<byte> key) => BloomFilter.HashOf(key);

    /// <summary>Returns false only if the table has no key with this hash.</summary>
    public bool MayContain(ulong keyHash) => _parts.Filter.MayContain(keyHash);

    /// <summary>Finds the newest version of the key that is visible at the sequence. The hash is its <see cref="HashOf"/>.</summary>
    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    public async ValueTask<TableLookup> FindAsync(
        ReadOnlyMemory<byte> key, ulong keyHash, ulong sequence, CancellationToken cancellationToken)
    {
        if (TryFind(key.Span, keyHash, sequence, out TableLookup lookup))
        {
            return lookup;
        }

        for (int index = Index.Find(key.Span, sequence); index < Index.Count; index++)
        {
            TableBlock block = _blockCache.Find(index) ?? await ReadBlockAsync(index, cancellationToken);
            if (Decides(block, index, key.Span, sequence, out lookup))
            {
                break;
            }
        }

        return lookup;
    }

    /// <summary>
    /// Looks up the key without waiting or allocating. Returns false if a block must be read: call <see
    /// cref="FindAsync(ReadOnlyMemory{byte}, ulong, ulong, CancellationToken)"/>.
    /// </summary>
    public bool TryFind(ReadOnlySpan<byte> key, ulong keyHash, ulong sequence, out TableLookup lookup)
    {
        lookup = default;
        if (!MayContain(keyHash))
        {
            return true;
        }

        for (int index = Index.Find(key, sequence); index >= 0 && index < Index.Count; index++)
        {
            if (_blockCache.Find(index) is not { } block)
            {
                return false;
            }

            if (Decides(block, index, key, sequence, out lookup))
            {
                break;
            }
        }

        return true;
    }

    /// <summary>
    /// A cursor over all versions. With <paramref name="fillCache"/> false, blocks read for it do not displace others (compaction,
    /// verify).
    /// </summary>
    public EntryCursor OpenCursor(bool fillCache) => new TableCursor(this, fillCache);

    /// <summary>
    /// Reads the entire file and verifies every checksum, the order of the versions, and that the counts match the properties.
    /// </summary>
    /// <exception cref="LsmCorruptException">Reports the first inconsistency found.</exception>
    public async ValueTask VerifyAsync(CancellationToken cancellationToken)
    {
        TableParts again = await TableParts.ReadAsync(_file, Number, Summary.Length, cancellationToken);
        var verification = new TableVerification(Path, again);
        for (int index = 0; index < Index.Count; index++)
        {
            byte[] bytes = await ReadBytesAsync(index, 1, yields: false, cancellationToken);
            verification.Add(index, Decode(index, bytes, 0));
        }

        verification.End();
    }

    /// <summary>Closes the file and evicts its blocks from the cache. The reader must not be in use.</summary>
    public async ValueTask DisposeAsync()
    {
        _blockCache.Close();
        await _file.DisposeAsync();
    }

    /// <summary>Returns the block if it is cached, otherwise null.</summary>
    internal TableBlock? FindCached(int index) => _blockCache.Find(index);

    /// <summary>Reads a run of blocks with a single read.</summary>
    internal async ValueTask<TableBlock[]> ReadRunAsync(int first, int count, bool fillCache, CancellationToken cancellationToken)
    {
        var blocks = new TableBlock[count];
        _blockCache.CountMiss();
        byte[] bytes = await ReadBytesAsync(first, count, YieldsBeforeReads && fillCache, cancellationToken);
        for (int run = 0; run < count; run++)
        {
            int index = first + run;
            int offset = (int)(Index.OffsetOf(index) - Index.OffsetOf(first));

            // A cached block gets its own array, so that it does not keep the entire run alive.
            blocks[run] = fillCache
                ? _blockCache.Add(index, Decode(index, count == 1 ? bytes : bytes.AsSpan(offset, Index.BytesOf(index)).ToArray(), 0))
                : Decode(index, bytes, offset);
        }

        return blocks;
    }

    // Returns false if the wanted version may be in the next block.
    private bool Decides(TableBlock block, int index, ReadOnlySpan<byte> key, ulong sequence, out TableLookup lookup)
    {
        if (block.TryFind(key, sequence, out TableEntry entry, out bool atEnd))
        {
            lookup = new TableLookup(true, entry.Kind, entry.Sequence, block.Array.AsMemory(entry.ValueOffset, entry.ValueLength));
            return true;
        }

        // The versions of one key may continue in the next block, whose separator is then that key.
        lookup = default;
        return !atEnd || index + 1 == Index.Count || !Index.KeyOf(index + 1).SequenceEqual(key);
    }

    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    private async ValueTask<TableBlock> ReadBlockAsync(int index, CancellationToken cancellationToken)
    {
        _blockCache.CountMiss();
        return _blockCache.Add(index, Decode(index, await ReadBytesAsync(index, 1, YieldsBeforeReads, cancellationToken), 0));
    }

    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    private async ValueTask<byte[]> ReadBytesAsync(int first, int count, bool yields, CancellationToken cancellationToken)
    {
        if (yields)
        {
            await Task.Yield();
        }

        int last = first + count - 1;
        long offset = Index.OffsetOf(first);
        byte[] bytes = new byte[checked((int)(Index.OffsetOf(last) + Index.BytesOf(last) - offset))];
        int read = await _file.ReadAsync(offset, bytes, cancellationToken);
        return read == bytes.Length ? bytes : throw NewDamage(offset + read, "the file ends inside a data block");
    }

    private TableBlock Decode(int index, byte[] bytes, int offset)
    {
        long fileOffset = Index.OffsetOf(index);
        int length = Index.BytesOf(index);
        string? damage = BlockFrame.Check(
            bytes.AsSpan(offset, length), Number, fileOffset, BlockKind.Data, out BlockEncoding encoding, out int decodedBytes);
        if (damage is not null)
        {
            throw NewDamage(fileOffset, damage);
        }

        int start = offset + BlockFrame.HeaderBytes;
        if (encoding == BlockEncoding.Plain)
        {
            return new TableBlock(Path, fileOffset, bytes, start, decodedBytes, OnDamage);
        }

        byte[] decoded = new byte[decodedBytes];
        return LZ4Codec.Decode(bytes.AsSpan(start, length - BlockFrame.HeaderBytes), decoded) == decodedBytes
            ? new TableBlock(Path, fileOffset, decoded, 0, decodedBytes, OnDamage)
            : throw NewDamage(fileOffset, "a data block cannot be decompressed");
    }

    private LsmCorruptException NewDamage(long offset, string reason)
    {
        var damage = new LsmCorruptException(Path, offset, reason);
        OnDamage?.Invoke(damage);
        return damage;
    }
}
