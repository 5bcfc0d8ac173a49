// A batch of any size, in bounded memory. A small one goes into the memtable like any other. A large one is written ("spilled") part by
// part to tables that the tree does not know yet, and one edit of the manifest then adds them all to level 0. So it becomes visible and
// durable at once, and a crash before that leaves orphans, which the next open removes.
//
// All parts have the same sequence, so nothing orders two changes of one key in different parts: the owner must change each key in only
// one part. A lookup stops at the newest table that hides its key, so deleted ranges must be in the first part.
//
// A task of the tree writes the parts, because the caller may be part of an event loop that does not wait for the disk.

using System.Runtime.ExceptionServices;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Lsm.Compaction;
using SimGraph.Storage.Lsm.Tree;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm;

/// <summary>
/// The changes of one log entry, which the tree cannot refuse for their size. Owned by the tree's writer, which ends each use with
/// <see cref="ApplyAsync"/> or <see cref="AbandonAsync"/>. Reusable.
/// </summary>
[LongLived(RetentionReason.Data)]
internal sealed class SpillingBatch(LsmTree tree, TreeCore core, OpenTables openTables, TaskScope scope, long partBytes)
{
    /// <summary>A part takes several times its size in memory, so it stays far below the default of BatchBytesMax.</summary>
    public const long PartBytesMax = 8 << 20;

    private readonly List<TableOutput> _parts = [];

    /// <summary>The changes that have not been spilled.</summary>
    public WriteBatch Changes { get; } = new();

    public ulong Sequence { get; private set; }

    private bool IsFull => Changes.Bytes > partBytes;

    /// <summary>A batch that never spills, for a caller that wants all changes in <see cref="Changes"/>.</summary>
    public static SpillingBatch InMemory(LsmTree tree) => tree.CreateSpillingBatch(long.MaxValue);

    public void Begin(ulong sequence)
    {
        Invariant.Check(_parts.Count == 0, "a batch is applied or abandoned before the next one begins");
        Changes.Clear();
        Sequence = sequence;
    }

    /// <summary>Moves the changes to the disk if they exceed the size of a part.</summary>
    /// <exception cref="LsmException">The disk failed, or the tree has failed or is stopped.</exception>
    public ValueTask SpillIfFullAsync(CancellationToken cancellationToken) =>
        IsFull ? RunInTreeAsync(SpillAsync, cancellationToken) : ValueTask.CompletedTask;

    /// <summary>Makes all changes visible atomically.</summary>
    /// <exception cref="LsmException">The disk failed, or the tree has failed or is stopped.</exception>
    public ValueTask ApplyAsync(CancellationToken cancellationToken) => _parts.Count == 0 && !IsFull
        ? tree.ApplyAsync(Changes, Sequence, cancellationToken)
        : RunInTreeAsync(ApplySpilledAsync, cancellationToken);

    /// <summary>Deletes the spilled parts, unless the tree may already refer to them. Idempotent.</summary>
    public async Task AbandonAsync()
    {
        if (_parts.Count > 0)
        {
            await (TryStart(_ => DeletePartsAsync())?.Completion ?? DeletePartsAsync());
        }
    }

    private async Task DeletePartsAsync()
    {
        foreach (TableOutput part in _parts)
        {
            await part.AbandonAsync();
        }

        _parts.Clear();
    }

    /// <summary>Returns null if the tree is stopping.</summary>
    private ScopedTask? TryStart(Func<CancellationToken, Task> work)
    {
        try
        {
            return scope.Run("spill", work);
        }
        catch (ScopeStoppedException)
        {
            return null;
        }
    }

    private async ValueTask RunInTreeAsync(Func<CancellationToken, Task> work, CancellationToken cancellationToken)
    {
        ExceptionDispatchInfo? failure = null;
        ScopedTask? task = TryStart(async stopping =>
        {
            try
            {
                using var either = new LinkedCancellation(cancellationToken, stopping);
                await work(either.Token);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                failure = ExceptionDispatchInfo.Capture(new LsmClosedException(core.Options.Folder));
            }
#pragma warning disable CA1031 // Rethrown to the writer.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                failure = ExceptionDispatchInfo.Capture(exception);
            }
        });
        await (task?.Completion ?? throw new LsmClosedException(core.Options.Folder));
        failure?.Throw();
    }

    private async Task ApplySpilledAsync(CancellationToken cancellationToken)
    {
        await SpillAsync(cancellationToken);
        await TreeFolder.FlushAsync(core, cancellationToken);
        LsmTable[] tables = [.. _parts.SelectMany(static part => part.Tables)];

        // From here on the manifest may name the tables, even if the call fails.
        _parts.Clear();
        await tree.AddTablesAsync(tables, Sequence, cancellationToken);
        core.Platform.Probes.Reachable("lsm.batch-spilled");
    }

    private async Task SpillAsync(CancellationToken cancellationToken)
    {
        Invariant.Check(_parts.Count == 0 || Changes.RangeCount == 0, "only the first part of a batch deletes ranges");
        if (_parts.Count == 0)
        {
            // Level 0 is ordered by the numbers of its tables, so all earlier batches must have theirs first.
            await tree.FlushAsync(cancellationToken);
            await tree.WaitForRoomInLevelZeroAsync(cancellationToken);
        }

        // As in a flush, a disk error ends the writer only if it lasts.
        TimeProvider clock = core.Platform.Clock;
        TimeSpan start = clock.Elapsed();
        for (int failures = 1; await TryWritePartAsync(cancellationToken) is { } trouble; failures++)
        {
            core.Counters.AddFailure();
            if (failures > 1 && clock.Elapsed() - start >= core.Options.StallLimit)
            {
                throw new LsmStalledException(core.Options.Folder, core.Options.StallLimit, trouble.Message);
            }

            LsmEvents.LogFlushFailed(core.Logger, trouble, core.Options.Folder, core.Options.RetryDelay);
            await clock.DelayAsync(core.Options.RetryDelay, cancellationToken);
            core.ThrowIfNotWritable();
        }

        Changes.Clear();
    }

    /// <summary>Returns the disk's exception, or null if the part was written.</summary>
    private async Task<DiskException?> TryWritePartAsync(CancellationToken cancellationToken)
    {
        var part = new TableOutput(core, openTables, ListRanges(), long.MaxValue);
        _parts.Add(part);
        try
        {
            for (int i = 0; i < Changes.ChangeCount; i++)
            {
                WriteBatchChange change = Changes.ChangeAt(i);
                EntryKind kind = change.IsDelete ? EntryKind.Delete : EntryKind.Put;
                await part.AddAsync(change.Key, Sequence, kind, change.Value, cancellationToken);
            }

            await part.FinishAsync(cancellationToken);
            return null;
        }
        catch (DiskException exception)
        {
            _parts.Remove(part);
            await part.AbandonAsync();
            return exception;
        }
    }

    private List<RangeTombstone> ListRanges()
    {
        RangeTombstoneSet ranges = RangeTombstoneSet.Empty;
        for (int i = 0; i < Changes.RangeCount; i++)
        {
            Changes.GetRange(i, out ReadOnlySpan<byte> start, out ReadOnlySpan<byte> end);
            ranges = ranges.With(new RangeTombstone(start.ToArray(), end.ToArray(), Sequence));
        }

        List<RangeTombstone> listed = [];
        ranges.AddTo(listed);
        return listed;
    }
}
