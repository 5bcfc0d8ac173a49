namespace SimGraph.Query;

/// <summary>
/// The worker that runs a body. The body submits nested work through it rather than through the pool, because a worker must never block on
/// something that only another worker can provide. Valid only in that body, while it runs.
/// </summary>
public sealed class PoolWorker
{
    private readonly WorkerPool _pool;
    private readonly CancellationToken _stopping;

    internal PoolWorker(WorkerPool pool, CancellationToken stopping)
    {
        _pool = pool;
        _stopping = stopping;
    }

    /// <summary>Submits nested work without waiting for room. If the queue is full, this worker runs the work inline.</summary>
    /// <param name="body">The work to run.</param>
    /// <param name="cancellation">Cancels the work, whether or not it has started. Usually the token of the submitting body.</param>
    /// <exception cref="PoolClosedException">The pool is stopping; the work was not accepted.</exception>
    public async Task<PoolWork> SubmitAsync(Func<PoolWorker, CancellationToken, Task> body, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(body);
        cancellation.ThrowIfCancellationRequested();
        var work = new PoolWork(body, cancellation);
        if (!_pool.TryAccept(work))
        {
            _pool.Probes.Reachable("query.worker-ran-what-did-not-fit");
            await work.RunAsync(_pool, _stopping);
        }

        return work;
    }

    /// <summary>
    /// Awaits the work. If it has not started, this worker runs it inline, so the pool makes progress even when all workers are joining.
    /// </summary>
    /// <param name="work">Work that this body submitted. Joining the body's own submitter would deadlock.</param>
    public async Task JoinAsync(PoolWork work)
    {
        ArgumentNullException.ThrowIfNull(work);
        if (_pool.Queue.TryRemove(work))
        {
            _pool.Probes.Reachable("query.worker-ran-what-it-joined");
            await work.RunAsync(_pool, _stopping);
        }

        await work.Completion;
    }
}
