// A work item ends exactly once: it is either run, or removed from the queue and cancelled. The task that removes it from the queue, under
// the queue's lock, decides which, so this class needs no lock of its own.

using SimGraph.Runtime.Concurrency;

namespace SimGraph.Query;

/// <summary>Work that a pool has accepted. Thread-safe.</summary>
public sealed class PoolWork
{
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Func<PoolWorker, CancellationToken, Task> _body;
    private readonly CancellationToken _cancellation;
    private TokenSubscription _subscription;

    internal PoolWork(Func<PoolWorker, CancellationToken, Task> body, CancellationToken cancellation)
    {
        _body = body;
        _cancellation = cancellation;
    }

    /// <summary>
    /// Completes when the work has fully ended. It faults if the work failed, and is cancelled if the work was cancelled or the pool
    /// stopped. A body running on the same pool must use <see cref="PoolWorker.JoinAsync"/> instead of awaiting it.
    /// </summary>
    public Task Completion => _ended.Task;

    /// <summary>Its place in the queue; guarded by the queue's lock.</summary>
    internal LinkedListNode<PoolWork>? Place { get; set; }

    /// <summary>
    /// Lets the submitter's token remove the work from the queue. Called before the work is enqueued, while it is still unshared.
    /// </summary>
    internal void Watch(WorkQueue queue)
    {
        if (_cancellation.CanBeCanceled)
        {
            _subscription = _cancellation.Subscribe(
                static state =>
                {
                    (PoolWork work, WorkQueue queue) = ((PoolWork, WorkQueue))state!;
                    if (queue.TryRemove(work))
                    {
                        work.Cancel();
                    }
                },
                (this, queue));
        }
    }

    /// <summary>Completes the work as cancelled without running it.</summary>
    internal void Cancel()
    {
        _subscription.Dispose();
        _ended.TrySetCanceled(_cancellation);
    }

    /// <summary>Runs the work. Never throws; the outcome is reported through <see cref="Completion"/>.</summary>
    internal async Task RunAsync(WorkerPool pool, CancellationToken stopping)
    {
        using var either = new LinkedCancellation(stopping, _cancellation);
        try
        {
            either.Token.ThrowIfCancellationRequested();
            await _body(new PoolWorker(pool, stopping), either.Token);
            _ended.TrySetResult();
        }
        catch (OperationCanceledException exception)
        {
            _ended.TrySetCanceled(exception.CancellationToken);
        }
        catch (PoolClosedException) when (stopping.IsCancellationRequested || pool.IsClosed)
        {
            // The pool stopped while the body was running and refused its next submission, which counts as cancellation.
            _ended.TrySetCanceled(stopping);
        }
#pragma warning disable CA1031 // Reported through Completion.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _ended.TrySetException(exception);
        }
        finally
        {
            _subscription.Dispose();
        }
    }
}
