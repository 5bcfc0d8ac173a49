// The audit log records events in order, chained by hashes, and makes each durable before acknowledging it. It stays readable with ordinary
// tools when everything else is broken.
//
// Structure: AuditQueue (callers' side) -> AuditWriter (one task, group commit) -> ActiveAuditFile. AuditMaintenance (one task) compresses
// and removes closed files. AuditRecoverer handles recovery; AuditScanner serves queries, exports and the integrity check. The format is
// specified in docs/database/archive-formats.md. The chain is the linked timestamping of Haber and Stornetta (1991): a hash that is stored
// elsewhere reveals any change to the lines before it.
//
// Faults: see AuditRecoverer (crash, torn tail, bit rot), AuditWriter (failing or full disk) and AuditFolder (names). Clocks determine when
// files rotate and expire, never the order of events.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Storage.Audit;

/// <summary>An append-only, hash-chained log of events. Thread-safe.</summary>
public sealed class AuditLog
{
    private readonly AuditOptions _options;
    private readonly TimeProvider _clock;
    private readonly AuditQueue _queue;
    private readonly AuditFolder _folder;
    private readonly TaskScope _scope;

    private AuditLog(AuditOptions options, TimeProvider clock, AuditQueue queue, TaskScope scope, RecoveredAudit recovered)
    {
        _options = options;
        _clock = clock;
        _queue = queue;
        _scope = scope;
        _folder = recovered.Folder;
        Recovered = new AuditPosition(recovered.Next - 1, recovered.Previous);
        RecoveredBytesCut = recovered.BytesCut;
    }

    /// <summary>The last event that existed when the log was opened; sequence number 0 for an empty log.</summary>
    public AuditPosition Recovered { get; }

    /// <summary>Length of the torn tail that was cut when the log was opened.</summary>
    public long RecoveredBytesCut { get; }

    /// <summary>Number of the last durable event; 0 for an empty log.</summary>
    public ulong LastSequence => _folder.LastSequence;

    /// <summary>
    /// Why events cannot be made durable now; null if they can. The log recovers by itself once its disk works and has room. Until then, do
    /// not begin anything that must be audited.
    /// </summary>
    public Exception? Failure => _queue.Failure;

    /// <summary>Opens the log, or creates an empty one. Its tasks run until <see cref="StopAsync"/>, or until the owner stops.</summary>
    /// <exception cref="AuditCorruptException">Durable lines are damaged or missing; nothing was changed.</exception>
    /// <exception cref="AuditException">The disk failed.</exception>
    public static async Task<AuditLog> OpenAsync(
        IPlatform platform, TaskScope owner, AuditOptions options, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(owner);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        ILogger logger = platform.Logging.CreateLogger("SimGraph.Storage.Audit");
        RecoveredAudit recovered = await RecoverAsync(platform, options, logger, cancellationToken);
        try
        {
            AuditLogEvents.LogOpened(logger, options.Directory, recovered.Files, recovered.Next, recovered.BytesCut);
            var queue = new AuditQueue(options);
            var closed = new AsyncSignal();
            var writer = new AuditWriter(platform, options, queue, recovered, closed, logger);
            await writer.CheckRoomAsync(cancellationToken);
            var maintenance = new AuditMaintenance(platform, options, recovered.Folder, closed, logger);
            TaskScope scope = owner.CreateChild("audit");
            scope.Run("maintain", maintenance.RunAsync);
            scope.Run("write", writer.RunAsync);
            scope.Run("deferred", stopping => queue.LimitDeferralAsync(platform.Clock, stopping));
            return new AuditLog(options, platform.Clock, queue, scope, recovered);
        }
        catch
        {
            if (recovered.Active is not null)
            {
                await recovered.Active.DisposeAsync();
            }

            throw;
        }
    }

    /// <summary>Verifies a log that is not open, without changing it. Also works on a log that <see cref="OpenAsync"/> refuses.</summary>
    /// <exception cref="AuditException">The disk failed.</exception>
    public static async Task<AuditVerification> VerifyFolderAsync(IDisk disk, string directory, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(disk);
        DiskPath.Check(directory);
        try
        {
            AuditFolderContent content = await AuditFolderContent.ReadAsync(disk, directory, cancellationToken);
            var folder = new AuditFolder(disk, directory, isLive: false);
            foreach (AuditFile file in content.Files)
            {
                folder.Put(file);
            }

            Invariant.Check(folder.TryBeginAt(content.Anchor), "the folder has no readers yet");
            AuditVerification found = await new AuditScanner(folder, visit: null).ScanAsync(after: 0, cancellationToken);
            ulong next = found.LastSequence + 1;
            return found with
            {
                FirstBad = found.FirstBad ?? AuditSeal.FindLoss(directory, content.Seal, next, null)
                    ?? await AuditWitness.FindLossAsync(disk, directory, next, cancellationToken),
            };
        }
        catch (AuditCorruptException exception)
        {
            return new AuditVerification
            {
                FirstSequence = 1,
                LastSequence = 0,
                LastHash = AuditFormat.Genesis,
                Files = 0,
                FirstBad = exception.Defect,
            };
        }
        catch (DiskException exception)
        {
            throw ReadFailure(directory, exception);
        }
    }

    /// <summary>
    /// Appends an event; the task completes when the event is durable. Events are logged in call order. Cancellation interrupts only the
    /// wait for room in the queue: once accepted, the event will be written, and the task reports the outcome.
    /// </summary>
    /// <exception cref="ArgumentException">The event is incomplete or too large. It was not accepted; the log remains usable.</exception>
    /// <exception cref="AuditException">
    /// The log has a <see cref="Failure"/>. It keeps up to 64 MiB of such events in memory, and writes each once if it recovers.
    /// </exception>
    /// <exception cref="AuditClosedException">The log is stopped; the event was not accepted.</exception>
    /// <exception cref="OperationCanceledException">The call was cancelled before the event was accepted.</exception>
    public async Task<AuditPosition> AppendAsync(AuditEvent audited, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(audited);
        DateTimeOffset time = _clock.GetUtcNow();
        byte[] body = AuditLineEncoder.EncodeBody(audited, time, _options.EventBytesMax);
        return await _queue.PostAsync(new PendingAudit(body, time), cancellationToken);
    }

    /// <summary>
    /// Appends an event without waiting: it becomes durable with the next batch, before the next read, or soon on an idle log. A crash may
    /// lose it. Call this at most once for each awaited append, which bounds the number of such events.
    /// </summary>
    /// <exception cref="ArgumentException">The event is incomplete or too large.</exception>
    internal void AppendDeferred(AuditEvent audited)
    {
        DateTimeOffset time = _clock.GetUtcNow();
        _queue.Defer(new PendingAudit(AuditLineEncoder.EncodeBody(audited, time, _options.EventBytesMax), time) { IsDeferred = true });
    }

    /// <summary>Makes the next event start a new file. Throws the same exceptions as <see cref="AppendAsync"/>.</summary>
    public async Task RotateAsync(CancellationToken cancellationToken) =>
        await _queue.PostAsync(new PendingAudit(body: null, _clock.GetUtcNow()), cancellationToken);

    /// <summary>
    /// Visits the matching durable events in order, verifying the chain; events that become durable during the call may be missed. Stops
    /// when <paramref name="visit"/> returns false. Retention waits until the call ends. Returns the sequence number of the last event
    /// visited, or 0 if there was none.
    /// </summary>
    /// <exception cref="AuditCorruptException">A line is damaged; the events visited before it are valid.</exception>
    /// <exception cref="AuditException">The disk failed.</exception>
    public async Task<ulong> ReadAsync(AuditFilter filter, Func<AuditRecord, ValueTask<bool>> visit, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(visit);
        return await ReadLinesAsync(filter, async (record, _) => await visit(record), cancellationToken);
    }

    /// <summary>
    /// Writes the matching durable events to a sink in chunks, and returns their count. Retention waits until the call ends.
    /// </summary>
    /// <param name="filter">Selects the events.</param>
    /// <param name="format">The output format.</param>
    /// <param name="write">Receives the chunks in order; each is valid only during the call.</param>
    /// <param name="cancellationToken">Cancels the export.</param>
    /// <exception cref="AuditCorruptException">A line is damaged; the output is incomplete.</exception>
    /// <exception cref="AuditException">The disk failed.</exception>
    public async Task<long> ExportAsync(
        AuditFilter filter, AuditExportFormat format, Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> write,
        CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(write);
        if (!Enum.IsDefined(format))
        {
            throw new ArgumentOutOfRangeException(nameof(format), format, "unknown export format");
        }

        var export = new AuditExport(format, write);
        await export.BeginAsync(cancellationToken);
        await ReadLinesAsync(
            filter,
            async (record, line) =>
            {
                await export.AddAsync(record, line, cancellationToken);
                return true;
            },
            cancellationToken);
        await export.EndAsync(cancellationToken);
        return export.Count;
    }

    /// <summary>Checks every line that is durable now, and the chain between them.</summary>
    /// <exception cref="AuditException">The disk failed.</exception>
    public async Task<AuditVerification> VerifyAsync(CancellationToken cancellationToken)
    {
        await _queue.FlushDeferredAsync();
        try
        {
            return await new AuditScanner(_folder, visit: null).ScanAsync(after: 0, cancellationToken);
        }
        catch (DiskException exception)
        {
            throw ReadFailure(_options.Directory, exception);
        }
    }

    /// <summary>
    /// Refuses new events, writes those already accepted, stops the writer, compression and retention, and closes the files. Idempotent.
    /// Reads still work afterwards.
    /// </summary>
    /// <exception cref="StopTimeoutException">The disk did not answer within <see cref="TaskScope.DefaultStopLimit"/>.</exception>
    public async Task StopAsync()
    {
        _queue.Close();
        await _scope.StopAsync();
    }

    private static async Task<RecoveredAudit> RecoverAsync(
        IPlatform platform, AuditOptions options, ILogger logger, CancellationToken cancellationToken)
    {
        try
        {
            return await new AuditRecoverer(platform, options, logger).RecoverAsync(cancellationToken);
        }
        catch (DiskException exception)
        {
            throw new AuditException($"the audit log in '{options.Directory}' cannot be opened: {exception.Message}", exception);
        }
    }

    private static AuditException ReadFailure(string directory, DiskException exception) =>
        new($"the audit log in '{directory}' cannot be read: {exception.Message}", exception);

    private async Task<ulong> ReadLinesAsync(
        AuditFilter filter, Func<AuditRecord, ReadOnlyMemory<byte>, ValueTask<bool>> visit, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(filter);
        filter.Validate();
        await _queue.FlushDeferredAsync();
        ulong last = 0;
        long count = 0;
        var scanner = new AuditScanner(_folder, async (record, line) =>
        {
            if (!filter.Matches(record))
            {
                return true;
            }

            last = record.Sequence;
            return await visit(record, line) && ++count < filter.CountMax;
        });
        try
        {
            AuditVerification result = await scanner.ScanAsync(filter.After, cancellationToken);
            return result.FirstBad is { } defect ? throw new AuditCorruptException(defect) : last;
        }
        catch (DiskException exception)
        {
            throw ReadFailure(_options.Directory, exception);
        }
    }
}
