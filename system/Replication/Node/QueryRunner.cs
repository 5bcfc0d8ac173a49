// Answers queries, each from one consistent state, concurrently with each other and with the event loop, which never waits for a query that
// reads from the disk. A query that needs only memory is answered at once, without a task switch. Only a few run at a time, because each
// one that waits for the disk may hold a thread, and a node needs threads to send heartbeats.
//
// Concurrency model: the loop calls Add, Run and SettleAsync. Each operation dequeues queries one at a time, under the lock.

using System.Runtime.ExceptionServices;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Node;

/// <summary>Runs the queries of a node. Called only by the event loop.</summary>
internal sealed class QueryRunner(ReplicatedStateMachine machine, ReplicaInbox inbox)
{
    private const int RunningMax = 4;

    private readonly object _gate = new();
    private readonly Queue<PendingRead> _waiting = new();
    private readonly List<Task> _operations = [];
    private int _running;
    private int _open;
    private long _openBytes;
    private ulong _completed;
    private Exception? _failure;

    /// <summary>Number and total size of the unanswered queries.</summary>
    public (int Count, long Bytes) Open
    {
        get
        {
            lock (_gate)
            {
                return (_open, _openBytes);
            }
        }
    }

    /// <summary>The number of queries that have ended.</summary>
    public ulong Completed
    {
        get
        {
            lock (_gate)
            {
                return _completed;
            }
        }
    }

    public void Add(in PendingRead read)
    {
        lock (_gate)
        {
            _waiting.Enqueue(read);
            _open++;
            _openBytes += read.Query.Length;
        }
    }

    /// <summary>Answers the queries that complete synchronously, and leaves the rest to concurrent operations.</summary>
    /// <exception cref="Exception">A query failed, now or since the last call, because the state cannot be read.</exception>
    public void Run(CancellationToken cancellationToken)
    {
        while (TryBegin())
        {
            Task operation = WorkAsync(cancellationToken);
            if (!operation.IsCompleted)
            {
                _operations.Add(operation);
            }
        }

        ThrowIfFailed();
        if (_operations.Count > 0)
        {
            _operations.RemoveAll(static operation => operation.IsCompleted);
        }
    }

    /// <summary>Waits until all queries are answered.</summary>
    /// <exception cref="Exception">The same failures as in <see cref="Run"/>.</exception>
    public async Task SettleAsync(CancellationToken cancellationToken)
    {
        Run(cancellationToken);
        await WaitAsync();
        ThrowIfFailed();
    }

    /// <summary>Drops the queued queries and waits for the running ones.</summary>
    public async Task EndAsync()
    {
        lock (_gate)
        {
            _waiting.Clear();
        }

        await WaitAsync();
    }

    // Operations never throw, and the running ones drain the queue.
    private async Task WaitAsync()
    {
        foreach (Task operation in _operations)
        {
            await operation;
        }

        _operations.Clear();
    }

    private bool TryBegin()
    {
        lock (_gate)
        {
            if (_waiting.Count == 0 || _running == RunningMax)
            {
                return false;
            }

            _running++;
            return true;
        }
    }

    private bool TryTake(out PendingRead read)
    {
        lock (_gate)
        {
            bool isTaken = _waiting.TryDequeue(out read);
            _running -= isTaken ? 0 : 1;
            return isTaken;
        }
    }

    private void Answered(in PendingRead read)
    {
        lock (_gate)
        {
            _completed++;
            _open--;
            _openBytes -= read.Query.Length;
        }
    }

    private void ThrowIfFailed()
    {
        if (Volatile.Read(ref _failure) is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }
    }

    private async Task WorkAsync(CancellationToken cancellationToken)
    {
        while (TryTake(out PendingRead read))
        {
            try
            {
                ReadOnlyMemory<byte> answer = await machine.AskAsync(read.Query, cancellationToken);
                read.Client.Reply(read.RequestId, ResponseStatus.Done, answer, isRead: true, read.Index);
            }
#pragma warning disable CA1031 // Rethrown on the event loop.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                Volatile.Write(ref _failure, exception);
                inbox.Wake();
            }

            Answered(read);
        }
    }
}
