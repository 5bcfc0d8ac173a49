// A fixed number of workers over a bounded queue, for the parallel parts of queries.
//
// Work may submit more work. To avoid deadlock, a worker never waits for room in the queue or for work that has not started; in both cases
// it runs the work inline (PoolWorker). A worker therefore waits only for work that it submitted and that another worker is running, so the
// waits form a tree.
//
// Stopping refuses new work, cancels queued work, and cancels and awaits running work. Every work item reports an outcome: completed,
// failed or cancelled. Stopping the owner scope also stops the pool.

using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Query;

/// <summary>Runs work on a fixed number of tasks. Thread-safe.</summary>
public sealed class WorkerPool : IAsyncDisposable
{
    private readonly TaskScope _scope;
    private readonly WorkerPoolOptions _options;
    private readonly TokenSubscription _ownerStops;

    /// <summary>Starts the workers.</summary>
    /// <param name="platform">Provides the probes.</param>
    /// <param name="owner">The parent scope; stopping it also stops the pool.</param>
    /// <param name="options">The limits of the pool.</param>
    /// <exception cref="ScopeStoppedException">The owner is stopped.</exception>
    public WorkerPool(IPlatform platform, TaskScope owner, WorkerPoolOptions options)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(owner);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _options = options;
        Probes = platform.Probes;
        Queue = new WorkQueue(options.QueueMax);
        _scope = owner.CreateChild("pool");
        _ownerStops = _scope.Stopping.Subscribe(static state => ((WorkerPool)state!).Close(), this);
        try
        {
            for (int i = 1; i <= options.Workers; i++)
            {
                _scope.Run($"worker-{i}", WorkAsync);
            }
        }
        catch (ScopeStoppedException)
        {
            // Workers that were started find the queue closed and end; the owner waits for them.
            Close();
            throw;
        }
    }

    /// <summary>The maximum number of work items that run concurrently.</summary>
    public int Workers => _options.Workers;

    internal IProbes Probes { get; }

    internal WorkQueue Queue { get; }

    internal bool IsClosed => Queue.IsClosed;

    /// <summary>
    /// Submits work from outside the pool, waiting for room. A body running on the pool must use <see cref="PoolWorker.SubmitAsync"/>
    /// instead, or all workers could deadlock waiting here.
    /// </summary>
    /// <param name="body">
    /// The work to run. Its token is cancelled by <paramref name="cancellation"/> or when the pool stops, and it must then end promptly.
    /// </param>
    /// <param name="cancellation">Cancels the wait for room, and the work itself, whether or not it has started.</param>
    /// <returns>The accepted work. It will either run or have its <see cref="PoolWork.Completion"/> cancelled.</returns>
    /// <exception cref="PoolClosedException">The pool is stopping or has stopped; the work was not taken.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; the work was not taken.</exception>
    public async Task<PoolWork> SubmitAsync(Func<PoolWorker, CancellationToken, Task> body, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(body);
        cancellation.ThrowIfCancellationRequested();
        var work = new PoolWork(body, cancellation);
        work.Watch(Queue);
        bool accepted = false;
        try
        {
            accepted = await Queue.AddAsync(work, cancellation);
        }
        finally
        {
            if (!accepted)
            {
                work.Cancel();
            }
        }

        return accepted ? work : throw new PoolClosedException(_scope.Path);
    }

    /// <summary>Submits work from outside the pool and waits for it to end.</summary>
    /// <exception cref="PoolClosedException">The pool is stopping or has stopped; the work was not taken.</exception>
    /// <exception cref="OperationCanceledException">The work was cancelled, by the token or by a stop of the pool.</exception>
    public async Task RunAsync(Func<PoolWorker, CancellationToken, Task> body, CancellationToken cancellation) =>
        await (await SubmitAsync(body, cancellation)).Completion;

    /// <summary>
    /// Refuses new work, cancels queued and running work, and waits for the running work. Idempotent and safe to call concurrently. Must
    /// not be awaited by work on the pool itself.
    /// </summary>
    /// <exception cref="StopTimeoutException">Work did not end within <see cref="WorkerPoolOptions.StopLimit"/>; a later call waits
    /// again.</exception>
    public async Task StopAsync()
    {
        Close();
        await _scope.StopAsync(_options.StopLimit);
        _ownerStops.Dispose();
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    /// <summary>Enqueues work from a worker. Returns false if the queue is full, and the worker then runs it inline.</summary>
    /// <exception cref="PoolClosedException">The pool is stopping.</exception>
    internal bool TryAccept(PoolWork work)
    {
        work.Watch(Queue);
        if (Queue.TryAdd(work))
        {
            return true;
        }

        if (Queue.IsClosed)
        {
            work.Cancel();
            throw new PoolClosedException(_scope.Path);
        }

        return false;
    }

    private void Close()
    {
        IReadOnlyList<PoolWork> left = Queue.Close();
        foreach (PoolWork work in left)
        {
            work.Cancel();
        }

        Probes.Sometimes(left.Count > 0, "query.pool-stopped-with-work");
    }

    private async Task WorkAsync(CancellationToken stopping)
    {
        while (await Queue.TakeAsync() is { } work)
        {
            await work.RunAsync(this, stopping);
        }
    }
}
