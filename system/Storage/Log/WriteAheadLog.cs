// The write-ahead log of one machine: the consensus state, the log's start and its entries, each durable before it is acknowledged.
//
// Structure: AppendQueue (callers' side) -> LogFlusher (one task) -> SegmentWriter. Recovery is LogRecoverer -> SegmentReader -> LogReplay.
// The format is specified in docs/database/storage-formats.md. The log uses group commit: one write and one fsync for all appends queued
// since the last flush. Suffix truncation is append-only: a new entry supersedes the one with the same index, so a crash cannot lose
// entries that should be kept.
//
// Faults: see LogRecoverer (crash, torn tail, bit rot) and LogFlusher (failing disk). A full disk is a failing disk.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Storage.Log;

/// <summary>A segmented, checksummed log with group commit. Thread-safe.</summary>
public sealed class WriteAheadLog
{
    private const long BatchBytesMax = 1L << 30;
    private readonly WriteAheadLogOptions _options;
    private readonly AppendQueue _queue;
    private readonly TaskScope _scope;

    private WriteAheadLog(WriteAheadLogOptions options, AppendQueue queue, TaskScope scope, LogRecovery recovered, MarkedFiles files)
    {
        Files = files;
        _options = options;
        _queue = queue;
        _scope = scope;
        Recovered = recovered;
    }

    /// <summary>The contents of the log when it was opened.</summary>
    public LogRecovery Recovered { get; private set; }

    internal MarkedFiles Files { get; }

    /// <summary>
    /// Opens the log, or creates an empty one. Its flusher runs until <see cref="StopAsync"/>, or until the owner stops.
    /// </summary>
    /// <exception cref="LogCorruptException">Durable bytes are damaged or missing; nothing was changed.</exception>
    /// <exception cref="WriteAheadLogException">The disk failed.</exception>
    public static async Task<WriteAheadLog> OpenAsync(
        IPlatform platform, TaskScope owner, WriteAheadLogOptions options, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(owner);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        ILogger logger = platform.Logging.CreateLogger("SimGraph.Storage.Log");
        RecoveredLog recovered = await RecoverAsync(platform, options, logger, cancellationToken);
        try
        {
            LogReplay replay = recovered.Replay;
            var recovery = new LogRecovery
            {
                State = replay.State is { } state ? new ReadOnlyMemory<byte>(state) : (ReadOnlyMemory<byte>?)null,
                Start = replay.Start,
                Entries = replay.Entries,
                BytesCut = recovered.BytesCut,
                Cut = recovered.Marks.Mark.Cut,
            };
            WriteAheadLogEvents.LogOpened(
                logger, options.Directory, replay.Segments.Count, replay.Start.Index, replay.Entries.Count, recovered.BytesCut);
            var queue = new AppendQueue(options, new LogShape(replay.Start, replay.Entries));
            TaskScope scope = owner.CreateChild("wal");
            var flusher = new LogFlusher(platform, scope, options, queue, recovered, logger);
            scope.Run("flush", flusher.RunAsync);
            return new WriteAheadLog(options, queue, scope, recovery, flusher.Files);
        }
        catch
        {
            await recovered.Segment.DisposeAsync();
            await recovered.Marks.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Appends a batch; the task completes when the batch is durable. Batches are logged in call order, and each is validated when it is
    /// accepted. Cancellation interrupts only the wait for room in the queue: once accepted, the batch will be written, and the task
    /// reports the outcome.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// The batch cannot follow the current log, or is too large. It was not accepted; the log remains usable.
    /// </exception>
    /// <exception cref="WriteAheadLogException">The disk failed, now or before: whether the batch is durable is unknown.</exception>
    /// <exception cref="LogClosedException">The log is stopped; the batch was not accepted.</exception>
    /// <exception cref="OperationCanceledException">The call was cancelled before the batch was accepted.</exception>
    public Task AppendAsync(LogBatch batch, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(batch);
        long bytes = RecordEncoder.BytesOf(batch);
        return SizeRefusal(batch, bytes) is { } refusal
            ? Task.FromException(new ArgumentException(refusal, nameof(batch)))
            : _queue.PostAsync(new PendingAppend(batch, (int)bytes), cancellationToken);
    }

    /// <summary>
    /// Appends one entry after the last; the task completes with the assigned index when the entry is durable. Intended for callers that do
    /// not manage indexes themselves. Otherwise behaves like <see cref="AppendAsync"/>.
    /// </summary>
    /// <exception cref="ArgumentException">The payload is too large. It was not accepted; the log remains usable.</exception>
    /// <exception cref="WriteAheadLogException">The disk failed, now or before: whether the entry is durable is unknown.</exception>
    /// <exception cref="LogClosedException">The log is stopped; the entry was not accepted.</exception>
    /// <exception cref="OperationCanceledException">The call was cancelled before the entry was accepted.</exception>
    public Task<ulong> AppendNextAsync(ulong term, LogEntryKind kind, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        return payload.Length > _options.RecordBytesMax
            ? Task.FromException<ulong>(new ArgumentException(
                $"a payload of {payload.Length} bytes is larger than the limit of {_options.RecordBytesMax} (RecordBytesMax)",
                nameof(payload)))
            : _queue.PostAsync(new PendingAppend(new LogEntry(0, term, kind, payload)), cancellationToken);
    }

    /// <summary>
    /// Deletes the oldest segments that hold no entry after <paramref name="index"/>. The current segment is kept, and so is everything
    /// after the newest <see cref="LogBatch.Start"/>, so append the start first. Cancellation works as for <see cref="AppendAsync"/>.
    /// </summary>
    /// <exception cref="WriteAheadLogException">The disk failed, now or before.</exception>
    /// <exception cref="LogClosedException">The log is stopped; nothing was deleted.</exception>
    public Task TruncatePrefixAsync(ulong index, CancellationToken cancellationToken) =>
        _queue.PostAsync(new PendingAppend(index), cancellationToken);

    /// <summary>Releases the recovered entries, which would otherwise stay in memory for the lifetime of the log.</summary>
    public void ReleaseRecovered() => Recovered = Recovered with { State = null, Entries = [] };

    /// <summary>Refuses new appends, flushes the accepted ones, stops the flusher and closes the files. Idempotent.</summary>
    /// <exception cref="StopTimeoutException">
    /// The disk did not answer within <see cref="WriteAheadLogOptions.StopLimit"/>. A later call waits again.
    /// </exception>
    public async Task StopAsync()
    {
        _queue.Close();
        await _scope.StopAsync(_options.StopLimit);
    }

    private static async Task<RecoveredLog> RecoverAsync(
        IPlatform platform, WriteAheadLogOptions options, ILogger logger, CancellationToken cancellationToken)
    {
        var marks = new MarkFile(platform.Disk, options.Directory);
        try
        {
            return await new LogRecoverer(platform.Disk, platform.Probes, options, marks, logger).RecoverAsync(cancellationToken);
        }
        catch (Exception exception)
        {
            await marks.DisposeAsync();
            if (exception is not DiskException)
            {
                throw;
            }

            throw new WriteAheadLogException(
                $"the write-ahead log in '{options.Directory}' cannot be opened: {exception.Message}", exception);
        }
    }

    private string? SizeRefusal(LogBatch batch, long bytes)
    {
        if (batch.State is { } state && state.Length > _options.StateBytesMax)
        {
            return $"a state of {state.Length} bytes is larger than the limit of {_options.StateBytesMax} (StateBytesMax)";
        }

        for (int i = 0; i < batch.Entries.Count; i++)
        {
            LogEntry entry = batch.Entries[i];
            if (entry.Payload.Length > _options.RecordBytesMax)
            {
                return $"entry {entry.Index} of {entry.Payload.Length} bytes is larger than the limit of {_options.RecordBytesMax} "
                    + "(RecordBytesMax)";
            }
        }

        return bytes > BatchBytesMax ? $"a batch of {bytes} bytes is larger than the limit of {BatchBytesMax}" : null;
    }
}
