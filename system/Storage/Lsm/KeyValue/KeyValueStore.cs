// A tree with its own log, for callers that need only keys and values. One task groups the queued writes into one log entry, applies it to
// the tree under the entry's index, and only then notifies the callers, so an acknowledged write is durable and visible.
//
// Room in the tree is reserved before the entry is logged, so the tree never refuses a logged entry. A second task truncates the log
// entries that the tree's tables already hold.
//
// Faults: after the log fails, or the tree fails to apply a logged entry, the store accepts no more writes; a restart replays the entry. If
// the tree has no room, the group's writes fail with the reason; they are not in the log and may be retried.

using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Log;

namespace SimGraph.Storage.Lsm;

/// <summary>Durable keys and values on one machine. Thread-safe.</summary>
public sealed class KeyValueStore
{
    private static readonly TimeSpan StopShare = TaskScope.DefaultStopLimit / 2;

    // Ample for a disk that is not hung. A caller whose open failed or was cancelled should not have to wait for a hung disk.
    private static readonly TimeSpan AbandonTimeout = TimeSpan.FromSeconds(1);
    private readonly TimeProvider _clock;
    private readonly KeyValueWriter _writer;
    private readonly TaskScope _scope;

    private KeyValueStore(LsmTree tree, TimeProvider clock, KeyValueWriter writer, TaskScope scope)
    {
        Tree = tree;
        _clock = clock;
        _writer = writer;
        _scope = scope;
    }

    /// <summary>The tree, for reading statistics, verifying, flushing and compacting. Callers must not write to it.</summary>
    public LsmTree Tree { get; }

    /// <summary>Opens the store, or creates an empty one, and replays the log entries that the tree's tables do not hold.</summary>
    /// <exception cref="LogCorruptException">Durable bytes of the log are damaged or missing; nothing was changed.</exception>
    /// <exception cref="LsmCorruptException">
    /// Durable bytes of the tree are damaged or missing, or the log and the tree do not belong together.
    /// </exception>
    /// <exception cref="WriteAheadLogException">The log's disk failed.</exception>
    /// <exception cref="LsmException">The tree's disk failed.</exception>
    /// <remarks>A failed open releases all its resources. If the disk hangs, the remaining tasks are left for the owner to stop.</remarks>
    public static async Task<KeyValueStore> OpenAsync(
        IPlatform platform, TaskScope owner, KeyValueOptions options, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(owner);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        TaskScope scope = owner.CreateChild("kv");
        try
        {
            LsmTree tree = await LsmTree.OpenAsync(platform, scope, options.Tree, cancellationToken);
            WriteAheadLog log = await WriteAheadLog.OpenAsync(platform, scope, options.Log, cancellationToken);
            ulong last = await ReplayAsync(tree, log, options, cancellationToken);
            log.ReleaseRecovered();
            var truncation = new KeyValueTruncation(tree, log);
            var writer = new KeyValueWriter(options, tree, log, truncation, last);
            var store = new KeyValueStore(tree, platform.Clock, writer, scope);
            scope.Run("write", writer.RunAsync);
            scope.Run("truncate", truncation.RunAsync);
            return store;
        }
        catch
        {
            await AbandonAsync(scope);
            throw;
        }
    }

    /// <summary>Sets the value of a key; the write is durable and visible when the task completes.</summary>
    /// <exception cref="ArgumentException">Key or value is outside the limits; nothing was changed.</exception>
    /// <exception cref="LsmStalledException">The wait for room timed out; nothing was changed.</exception>
    /// <exception cref="LsmException">The store failed or is stopped; whether the write is durable is unknown, unless it is
    /// <see cref="LsmClosedException"/>.</exception>
    /// <exception cref="WriteAheadLogException">The log failed; whether the write is durable is unknown.</exception>
    public async Task PutAsync(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken)
    {
        var batch = new WriteBatch();
        batch.Put(key.Span, value.Span);
        await WriteAsync(batch, cancellationToken);
    }

    /// <summary>Deletes a key, with the same guarantees as <see cref="PutAsync"/>.</summary>
    public async Task DeleteAsync(ReadOnlyMemory<byte> key, CancellationToken cancellationToken)
    {
        var batch = new WriteBatch();
        batch.Delete(key.Span);
        await WriteAsync(batch, cancellationToken);
    }

    /// <summary>
    /// Applies a batch atomically, with the same guarantees as <see cref="PutAsync"/>. The batch must not be changed until the task
    /// completes. Cancellation interrupts only the wait for room in the queue.
    /// </summary>
    public Task WriteAsync(WriteBatch batch, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(batch);
        return _writer.WriteAsync(batch, cancellationToken);
    }

    /// <summary>Gets the value of a key as of the snapshot, or the latest value if the snapshot is null.</summary>
    public async ValueTask<LsmValue> GetAsync(ReadOnlyMemory<byte> key, LsmSnapshot? at, CancellationToken cancellationToken) =>
        await Tree.GetAsync(key, at, cancellationToken);

    /// <summary>Pins the currently visible state. The caller must dispose the snapshot.</summary>
    public LsmSnapshot TakeSnapshot() => Tree.TakeSnapshot();

    /// <summary>
    /// Opens a cursor over a range as of the snapshot, or as of now if the snapshot is null. The caller must dispose the cursor.
    /// </summary>
    public LsmCursor OpenCursor(LsmRange range, LsmSnapshot? at) => Tree.OpenCursor(range, at);

    /// <summary>Completes when all earlier writes are durable and visible, or have failed.</summary>
    public Task SyncAsync(CancellationToken cancellationToken) => _writer.WriteAsync(new WriteBatch(), cancellationToken);

    /// <summary>
    /// Refuses new writes, completes the queued ones, stops the tasks and closes the files. Idempotent. Writes that wait for room in the
    /// tree get half of the stop timeout, and are then refused.
    /// </summary>
    /// <exception cref="StopTimeoutException">The disk did not answer within <see cref="TaskScope.DefaultStopLimit"/>.</exception>
    public async Task StopAsync()
    {
        // The log and the tree close when their scopes stop, but the queued writes still need both. On a full disk each write would wait
        // for the tree's entire stall timeout, so writes that are unfinished after half of the stop timeout are refused by the closed tree.
        await _writer.CloseAsync(_clock, StopShare);
        await _scope.StopAsync(StopShare);
    }

    private static async Task AbandonAsync(TaskScope scope)
    {
        try
        {
            await scope.StopAsync(AbandonTimeout);
        }
        catch (StopTimeoutException)
        {
            // The exception from the failed open is more informative.
        }
    }

    private static async Task<ulong> ReplayAsync(
        LsmTree tree, WriteAheadLog log, KeyValueOptions options, CancellationToken cancellationToken)
    {
        LogRecovery recovered = log.Recovered;
        ulong last = recovered.Entries.Count > 0 ? recovered.Entries[^1].Index : recovered.Start.Index;
        if (recovered.Start.Index > tree.DurableSequence || last < tree.DurableSequence)
        {
            throw new LsmCorruptException(
                options.Tree.Folder,
                0,
                $"the log has entries {recovered.Start.Index + 1} to {last}, and the tables hold everything up to {tree.DurableSequence}: "
                    + "they do not belong together");
        }

        var batch = new WriteBatch();
        for (int i = 0; i < recovered.Entries.Count; i++)
        {
            LogEntry entry = recovered.Entries[i];
            if (entry.Index <= tree.DurableSequence)
            {
                continue;
            }

            try
            {
                batch.Decode(entry.Payload.Span);
            }
            catch (FormatException exception)
            {
                throw new LsmCorruptException(options.Log.Directory, 0, $"entry {entry.Index}: {exception.Message}");
            }

            await tree.ApplyAsync(batch, entry.Index, cancellationToken);
        }

        return last;
    }
}
