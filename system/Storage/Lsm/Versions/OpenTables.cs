// Opens tables on first read, and closes the least recently used ones (second chance) when they are too many or too large.
//
// Concurrency: readers of open tables take no lock (LsmTable). Opening and closing are serialised by one AsyncLock. A table that was
// retired because no version refers to it is reported as gone: the caller has an old version, and retries with the current one.

using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm.Tables;

namespace SimGraph.Storage.Lsm.Versions;

/// <summary>The open tables of a tree. Damage that is found in one is reported before it is thrown. Thread-safe.</summary>
internal sealed class OpenTables(IPlatform platform, LsmOptions options, Action<LsmCorruptException> onDamage)
{
    private readonly AsyncLock _turn = new();

    [LongLived(RetentionReason.Data)]
    private readonly List<LsmTable> _open = [];

    private readonly List<LsmTable> _closedTables = [];
    private long _openBytes;
    private int _hand;
    private bool _closed;

    public BlockCache Cache { get; } = new(options.BlockCacheBytes);

    /// <summary>Number of tables that were closed while leased, and whose leases are still outstanding.</summary>
    public int LeasedAfterClose => _closedTables.Count(static table => table.IsLeasedAfterEnd);

    private bool IsOverLimit => _open.Count > options.TablesOpenMax || _openBytes > options.OpenTableBytesMax;

    public string PathOf(ulong number) => DiskPath.Join(options.Folder, TreeFiles.TableOf(number));

    /// <summary>
    /// Leases the reader of a table, opening it if necessary; returns null if the table is gone. Return the lease with <see
    /// cref="LsmTable.Return"/>.
    /// </summary>
    /// <exception cref="LsmCorruptException">The table is damaged or missing.</exception>
    /// <exception cref="DiskException">The table could not be read.</exception>
    public async ValueTask<TableReader?> LeaseAsync(LsmTable table, CancellationToken cancellationToken) =>
        table.TryLease(out TableReader reader) ? reader
        : table.IsGone ? null
        : await OpenAsync(table, cancellationToken);

    /// <summary>Closes a table that no version refers to, for good. Returns false while a reader still holds it.</summary>
    public async Task<bool> TryRetireAsync(LsmTable table)
    {
        using AsyncLock.Holder holder = await _turn.EnterAsync(Uninterrupted.Token);
        if (!table.TryEnd(out TableReader? reader))
        {
            return false;
        }

        if (reader is not null)
        {
            _open.Remove(table);
            _openBytes -= reader.MemoryBytes;
            await reader.DisposeAsync();
        }

        return true;
    }

    /// <summary>Closes all files. No read may be in progress, and no table can be opened afterwards.</summary>
    public async Task CloseAsync()
    {
        using AsyncLock.Holder holder = await _turn.EnterAsync(Uninterrupted.Token);
        _closed = true;
        foreach (LsmTable table in _open)
        {
            if (table.End() is { } reader)
            {
                await reader.DisposeAsync();
            }
        }

        _closedTables.AddRange(_open.Where(static table => table.IsLeasedAfterEnd));
        _open.Clear();
    }

    private async ValueTask<TableReader?> OpenAsync(LsmTable table, CancellationToken cancellationToken)
    {
        using AsyncLock.Holder holder = await _turn.EnterAsync(cancellationToken);
        if (_closed)
        {
            throw new LsmClosedException(options.Folder);
        }

        if (table.TryLease(out TableReader present))
        {
            return present;
        }

        if (table.IsGone)
        {
            return null;
        }

        TableReader reader;
        try
        {
            reader = await TableReader.OpenAsync(
                platform.Disk, PathOf(table.Number), table.Number, table.Summary.Length, Cache, cancellationToken);
        }
        catch (DiskException exception) when (exception.Error == DiskError.NotFound)
        {
            var missing = new LsmCorruptException(PathOf(table.Number), 0, "the manifest names it, and it is missing");
            onDamage(missing);
            throw missing;
        }
        catch (LsmCorruptException damage)
        {
            onDamage(damage);
            throw;
        }

        reader.OnDamage = onDamage;
        reader.YieldsBeforeReads = options.YieldBeforeReads;
        bool opened = table.TryOpen(reader, RangeTombstoneSet.Of(reader.RangeTombstones));
        Invariant.Check(opened, "tables are never opened and ended concurrently");
        _open.Add(table);
        _openBytes += reader.MemoryBytes;
        await CloseUnusedAsync();
        return reader;
    }

    private async ValueTask CloseUnusedAsync()
    {
        // Two rounds, because the first may only clear the marks.
        for (int tries = _open.Count * 2; tries > 0 && IsOverLimit; tries--)
        {
            _hand = _hand >= _open.Count ? 0 : _hand;
            if (_open[_hand].TryCloseUnused(out TableReader? reader))
            {
                _open[_hand] = _open[^1];
                _open.RemoveAt(_open.Count - 1);
                platform.Probes.Reachable("lsm.table-closed-unused");
                _openBytes -= reader!.MemoryBytes;
                await reader.DisposeAsync();
            }
            else
            {
                _hand++;
            }
        }
    }
}
