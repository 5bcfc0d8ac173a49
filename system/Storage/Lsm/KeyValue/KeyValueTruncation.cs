// Removes from the log the entries that the tree's tables hold: first moves the log's start durably, then deletes the segments before it. A
// background task does this when the store is idle. The writer also does it before each entry, because a busy thread pool may starve that
// task and the log must still stay short. A log failure ends the task silently, because the writer reports it.

using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Log;

namespace SimGraph.Storage.Lsm;

/// <summary>Truncates the log. Thread-safe.</summary>
internal sealed class KeyValueTruncation(LsmTree tree, WriteAheadLog log)
{
    private const ulong Term = 1;
    private readonly AsyncLock _turn = new();
    private ulong _done = log.Recovered.Start.Index;

    /// <summary>Removes the log entries that the tables now hold.</summary>
    public async ValueTask CatchUpAsync(CancellationToken cancellationToken)
    {
        ulong durable = tree.DurableSequence;
        if (durable <= Volatile.Read(ref _done))
        {
            return;
        }

        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellationToken);
        if (durable > _done)
        {
            await log.AppendAsync(new LogBatch { Start = new LogPosition(durable, Term) }, cancellationToken);
            await log.TruncatePrefixAsync(durable, cancellationToken);
            Volatile.Write(ref _done, durable);
        }
    }

    public async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                await tree.WaitForDurableAsync(Volatile.Read(ref _done), stopping);
                await CatchUpAsync(stopping);
            }
        }
        catch (WriteAheadLogException)
        {
        }
        catch (LogClosedException)
        {
        }
        catch (LsmException)
        {
        }
    }
}
