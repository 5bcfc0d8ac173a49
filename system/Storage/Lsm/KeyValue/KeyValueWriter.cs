// The single writer task: it writes the log, applies the entry to the tree, and then notifies the callers. All writes queued while the disk
// was busy go into the next entry, so that many writers share one flush.

using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Log;

namespace SimGraph.Storage.Lsm;

/// <summary>Combines the writes of many callers. <see cref="RunAsync"/> is run once, as a task.</summary>
internal sealed class KeyValueWriter(
    KeyValueOptions options, LsmTree tree, WriteAheadLog log, KeyValueTruncation truncation, ulong lastIndex)
{
    private const ulong Term = 1;
    private const int GatherTurnsMax = 2;
    private readonly Mailbox<QueuedBatch> _queue = new(options.QueueLengthMax);
    private readonly EndSignal _ended = new();
    private readonly List<QueuedBatch> _group = [];
    private readonly WriteBatch _joined = new();
    private ulong _lastIndex = lastIndex;
    private Exception? _failure;

    public async Task WriteAsync(WriteBatch batch, CancellationToken cancellationToken)
    {
        tree.CheckLimits(batch);
        var write = new QueuedBatch(batch);
        if (!_queue.TryPost(write) && !await _queue.PostAsync(write, cancellationToken))
        {
            throw NewClosedException();
        }

        await write.Done;
    }

    /// <summary>Refuses new writes, and completes when the accepted ones are done or the timeout has elapsed.</summary>
    public async Task CloseAsync(TimeProvider clock, TimeSpan timeout)
    {
        _queue.Close();
        await _ended.WaitAsync(clock, timeout);
    }

    public async Task RunAsync(CancellationToken stopping)
    {
        using TokenSubscription subscription = stopping.Subscribe(static queue => ((Mailbox<QueuedBatch>)queue!).Close(), _queue);
        QueuedBatch? left = null;
        try
        {
            while (left is not null || await _queue.WaitToReceiveAsync(Uninterrupted.Token))
            {
                left = TakeGroup(left);
                int answered = _group.Count;
                await WriteGroupAsync();
                await LetWritersComeBackAsync(answered);
            }
        }
        catch (Exception exception)
        {
            // A bug: fail the waiting callers so that none hangs.
            Abandon(exception, left);
            throw;
        }
        finally
        {
            _ended.Set();
        }
    }

    // As in the log's flusher: writers that were just acknowledged are about to write again, and flushing for the first of them alone would
    // double the number of flushes.
    private async Task LetWritersComeBackAsync(int answered)
    {
        for (int turn = 0; turn < GatherTurnsMax && answered > 1 && _queue.Count < answered; turn++)
        {
            await Task.Yield();
        }
    }

    // Takes the first write and as many following ones as fit. Returns the write that did not fit, if any.
    private QueuedBatch? TakeGroup(QueuedBatch? first)
    {
        _group.Clear();
        _joined.Clear();
        long bytes = 0;
        while (true)
        {
            QueuedBatch? next = first;
            first = null;
            if (next is null && !_queue.TryReceive(out next))
            {
                return null;
            }

            bytes += next.Batch.Bytes;
            if (_group.Count > 0 && bytes > options.GroupBytesMax)
            {
                return next;
            }

            _group.Add(next);
        }
    }

    private async Task WriteGroupAsync()
    {
        Exception? failure = _failure;
        if (failure is null)
        {
            try
            {
                await CommitAsync(JoinedBatch());
            }
            catch (LsmStalledException exception)
            {
                // Nothing was logged, so the next group may still succeed.
                failure = exception;
            }
            catch (Exception exception) when (exception is LsmException or WriteAheadLogException or LogClosedException)
            {
                failure = _failure = exception is LogClosedException ? NewClosedException() : exception;
            }
        }

        foreach (QueuedBatch write in _group)
        {
            if (failure is null)
            {
                write.Succeed();
            }
            else
            {
                write.Fail(failure);
            }
        }

        _group.Clear();
    }

    private WriteBatch JoinedBatch()
    {
        if (_group.Count == 1)
        {
            return _group[0].Batch;
        }

        foreach (QueuedBatch write in _group)
        {
            _joined.Append(write.Batch);
        }

        return _joined;
    }

    private async ValueTask CommitAsync(WriteBatch batch)
    {
        if (batch.Count == 0)
        {
            return;
        }

        // Reserve room before logging, because every logged entry must be applied.
        await tree.MakeRoomAsync(batch.Bytes, Uninterrupted.Token);
        await truncation.CatchUpAsync(Uninterrupted.Token);
        ulong index = _lastIndex + 1;
        await log.AppendAsync(
            new LogBatch { Entries = [new LogEntry(index, Term, LogEntryKind.Command, batch.Encode())] }, Uninterrupted.Token);
        _lastIndex = index;
        try
        {
            await tree.ApplyAsync(batch, index, Uninterrupted.Token);
        }
        catch (LsmException exception)
        {
            throw new LsmException(
                $"entry {index} of the store in '{options.Tree.Folder}' is durable and not visible ({exception.Message}); open the store "
                    + "again", exception);
        }
    }

    private void Abandon(Exception exception, QueuedBatch? left)
    {
        _queue.Close();
        var failure = new LsmException($"the store in '{options.Tree.Folder}' failed: {exception.Message}", exception);
        left?.Fail(failure);
        foreach (QueuedBatch write in _group)
        {
            write.Fail(failure);
        }

        while (_queue.TryReceive(out QueuedBatch write))
        {
            write.Fail(failure);
        }
    }

    private LsmClosedException NewClosedException() => new(options.Tree.Folder);
}
