// One condition variable for all tasks that wait for the tree to change: stalled writers, callers awaiting a flush, and idle workers. A
// waiter reads the count first, inspects the state, and then waits for the count to increase, so it cannot miss a change.

using System.Runtime.CompilerServices;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Pooling;
using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Lsm.Tree;

/// <summary>Counts changes and wakes all waiters. Thread-safe.</summary>
internal sealed class ChangeSignal
{
    private readonly object _gate = new();

    [LongLived(RetentionReason.IdleTasks)]
    private readonly List<TaskCompletionSource> _waiters = [];

    private long _count;

    public long Count => Volatile.Read(ref _count);

    public void Raise()
    {
        TaskCompletionSource[] waiters;
        lock (_gate)
        {
            Volatile.Write(ref _count, _count + 1);
            if (_waiters.Count == 0)
            {
                return;
            }

            waiters = [.. _waiters];
            _waiters.Clear();
        }

        foreach (TaskCompletionSource waiter in waiters)
        {
            waiter.TrySetResult();
        }
    }

    /// <summary>Waits until the count exceeds <paramref name="seen"/>.</summary>
    [AsyncMethodBuilder(typeof(PooledBuilder))]
    public async ValueTask WaitBeyondAsync(long seen, CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("a change of a tree", cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        TaskCompletionSource waiter;
        lock (_gate)
        {
            if (_count > seen)
            {
                return;
            }

            waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _waiters.Add(waiter);
        }

        try
        {
            using TokenSubscription subscription = cancellationToken.Subscribe(
                static (state, token) => ((TaskCompletionSource)state!).TrySetCanceled(token), waiter);
            await waiter.Task;
        }
        finally
        {
            lock (_gate)
            {
                _waiters.Remove(waiter);
            }
        }
    }
}
