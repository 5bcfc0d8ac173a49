// A log-structured merge tree (O'Neil et al. 1996; levels as in LevelDB) without its own log. Each batch comes with the sequence under
// which it is durable elsewhere, and DurableSequence marks the point after which batches must be replayed following a crash
// (docs/database/consensus.md). All changes of a batch have one sequence, so a snapshot never shows part of a batch. Compaction keeps
// the versions that open snapshots see, so an abandoned snapshot is a leak. A full disk stalls writes until their time limit.
//
// Structure: writes go into a memtable; a full memtable is closed and flushed to a level-0 table; compaction moves tables down. TreeCore
// holds the current state, ManifestWriter makes versions durable, and four tasks in the tree's scope do the rest: "flush", "compact",
// "reclaim", which requests compactions of garbage, and "keep", which deletes unused tables and closes all files at the end.
//
// Faults: see FlushWorker, CompactionWorker and ManifestWriter. Damage that any read finds fails the tree too. Reads continue after a
// failure; writes do not.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Lsm.Compaction;
using SimGraph.Storage.Lsm.Memtables;
using SimGraph.Storage.Lsm.Tables;
using SimGraph.Storage.Lsm.Tree;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm;

/// <summary>Sorted keys and values on disk, with snapshots. Thread-safe; one writer at a time.</summary>
public sealed partial class LsmTree
{
    private readonly TreeCore _core;
    private readonly OpenTables _openTables;
    private readonly OperationGate _operations = new();
    private readonly CompactionWorker _compaction;
    private readonly ManifestWriter _manifest;
    private readonly TaskScope _scope;
    private int _writing;
    private long _room;

    private LsmTree(TreeCore core, OpenTables openTables, ManifestWriter manifest, TaskScope scope)
    {
        _core = core;
        _openTables = openTables;
        _scope = scope;
        _manifest = manifest;
        _compaction = new CompactionWorker(core, openTables, manifest);
    }

    /// <summary>Sequence of the last batch that was applied.</summary>
    public ulong LastSequence => _core.LastSequence;

    /// <summary>All batches up to this sequence would survive a crash.</summary>
    public ulong DurableSequence => _core.DurableSequence;

    public bool IsClosed => _core.IsClosed;

    /// <summary>Opens the tree, or creates an empty one. Its tasks run until <see cref="StopAsync"/>, or until the owner stops.</summary>
    /// <exception cref="LsmCorruptException">Durable bytes are damaged or missing; nothing was changed.</exception>
    /// <exception cref="LsmException">The disk failed.</exception>
    public static async Task<LsmTree> OpenAsync(
        IPlatform platform, TaskScope owner, LsmOptions options, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(owner);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        ILogger logger = platform.Logging.CreateLogger("SimGraph.Storage.Lsm");
        try
        {
            (RecoveredManifest recovered, IReadOnlyList<string> orphans) = await TreeFolder.ReadAsync(
                platform, options, cancellationToken);
            var core = new TreeCore(platform, options, logger, recovered);
            var manifest = new ManifestWriter(core, recovered.Generation, recovered.Pointers);
            await manifest.BeginAsync(cancellationToken);
            try
            {
                await TreeFolder.DeleteAsync(core, orphans, cancellationToken);
                var openTables = new OpenTables(platform, options, core.ReportDamage);
                var tree = new LsmTree(core, openTables, manifest, owner.CreateChild("lsm"));
                tree.Start(manifest);
                int tables = CountOf(recovered.Version);
                LsmEvents.LogOpened(
                    logger, options.Folder, tables, recovered.DurableSequence, orphans.Count, recovered.BytesCut);
                return tree;
            }
            catch
            {
                await manifest.CloseAsync();
                throw;
            }
        }
        catch (DiskException exception)
        {
            throw new LsmException($"the tree in '{options.Folder}' cannot be opened: {exception.Message}", exception);
        }
    }

    /// <summary>
    /// Throws if the tree accepts no more writes because its disk failed or a reader found damage. Other reads and the memtable do not
    /// notice such a failure, so an idle caller must check here.
    /// </summary>
    /// <exception cref="LsmCorruptException">A table is damaged.</exception>
    /// <exception cref="LsmFailedException">The tree has failed.</exception>
    public void ThrowIfFailed()
    {
        if (_core.Failure is { } failure)
        {
            throw failure.InnerException is LsmCorruptException damage
                ? new LsmCorruptException(damage.File, damage.Offset, damage.Reason)
                : new LsmFailedException(failure.Message, failure);
        }
    }

    /// <summary>
    /// Refuses new calls, stops the tasks and closes the files. Memtables are not flushed, because the owner's log holds their data.
    /// Cursors and waiting writes fail. Idempotent.
    /// </summary>
    /// <exception cref="StopTimeoutException">The disk did not answer within <see cref="LsmOptions.StopLimit"/>. A later call waits
    /// again.</exception>
    public async Task StopAsync()
    {
        _core.Close();
        await _scope.StopAsync(_core.Options.StopLimit);
    }

    /// <summary>Pins the state applied so far. Until the snapshot is disposed, no data visible to it is dropped.</summary>
    public LsmSnapshot TakeSnapshot()
    {
        _core.ThrowIfClosed();
        return new LsmSnapshot(_core);
    }

    /// <summary>
    /// Opens a cursor over a range as of the snapshot, or as of now if the snapshot is null. The caller must dispose the cursor.
    /// </summary>
    public LsmCursor OpenCursor(LsmRange range, LsmSnapshot? at)
    {
        _core.ThrowIfClosed();
        at?.CheckOpen(_core);
        TreeState state = _core.HoldState(out ulong sequence);
        return new LsmCursor(_core, _openTables, _operations, state, at?.Sequence ?? sequence, range);
    }

    /// <summary>After a stop: the snapshots and tables that readers have not released.</summary>
    internal (int Snapshots, int Tables) Unreleased => (_core.SnapshotCount(), _openTables.LeasedAfterClose);

    /// <summary>The tree's current shape and its activity counters.</summary>
    public LsmStatistics Statistics
    {
        get
        {
            TreeState state = _core.State;
            var levels = new LsmLevel[state.Version.Levels.Length];
            for (int level = 0; level < levels.Length; level++)
            {
                long entries = 0;
                foreach (LsmTable table in state.Version.Levels[level])
                {
                    entries += table.Summary.Entries;
                }

                levels[level] = new LsmLevel(state.Version.Levels[level].Length, state.Version.BytesOf(level), entries);
            }

            long immutableBytes = 0;
            foreach (Memtable memtable in state.Immutable)
            {
                immutableBytes += memtable.Bytes;
            }

            return _core.Counters.AddTo(new LsmStatistics
            {
                Levels = levels,
                ActiveMemtableBytes = state.Active.Bytes,
                ImmutableMemtables = state.Immutable.Length,
                ImmutableMemtableBytes = immutableBytes,
                TablesToDelete = _core.UnusedCount(),
                Snapshots = _core.SnapshotCount(),
                CacheBytes = _openTables.Cache.Bytes,
                CacheHits = _openTables.Cache.Hits,
                CacheMisses = _openTables.Cache.Misses,
            });
        }
    }

    /// <summary>
    /// Reads all tables and verifies their checksums, order and counts, and that they match the manifest. Does not block writes.
    /// </summary>
    /// <exception cref="LsmClosedException">The tree is stopped.</exception>
    public async Task<LsmVerification> VerifyAsync(CancellationToken cancellationToken)
    {
        if (!_operations.TryEnter())
        {
            throw new LsmClosedException(_core.Options.Folder);
        }

        TreeState state = _core.HoldState(out _);
        try
        {
            return await TreeVerifier.VerifyAsync(_core, _openTables, state.Version, cancellationToken);
        }
        finally
        {
            _core.Release(state.Version);
            _operations.Exit();
        }
    }

    private static int CountOf(TreeVersion version)
    {
        int count = 0;
        foreach (LsmTable[] level in version.Levels)
        {
            count += level.Length;
        }

        return count;
    }

    private void Start(ManifestWriter manifest)
    {
        var flush = new FlushWorker(_core, _openTables, manifest);
        ScopedTask[] workers = [_scope.Run("flush", flush.RunAsync), _scope.Run("compact", _compaction.RunAsync)];
        var keeper = new TreeMaintenance(_core, _openTables, manifest, _operations, workers);
        _scope.Run("keep", keeper.RunAsync);
        _scope.Run("reclaim", new ReclaimWorker(_core, _openTables, _operations, _compaction, FlushAsync).RunAsync);
    }
}
