// Runs the operations of one client one at a time. A bounded number may wait, each no longer than the operation timeout. After a stop, no
// operation begins, the current one is cancelled, and waiting ones fail with ObjectDisposedException.
//
// Concurrency model: callable from any task; starts no tasks.

using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Client;

/// <summary>Serializes the operations of one client, with a bounded queue. Thread-safe.</summary>
#pragma warning disable CA1001 // StopAsync ends its lifetime; the token source holds no timer and no handle.
internal sealed class OperationTurns
#pragma warning restore CA1001
{
    private readonly TimeProvider _clock;
    private readonly TimeSpan _timeout;
    private readonly int _operationsMax;
    private readonly string _owner;
    private readonly AsyncLock _turn = new();
    private readonly CancellationTokenSource _stopping = new();
    private int _operations;

    /// <param name="clock">Measures the wait for a turn.</param>
    /// <param name="timeout">Longest wait for a turn.</param>
    /// <param name="operationsMax">Maximum concurrent operations, including the running one; more are refused.</param>
    /// <param name="owner">Name of the client's type, for <see cref="ObjectDisposedException"/>.</param>
    public OperationTurns(TimeProvider clock, TimeSpan timeout, int operationsMax, string owner)
    {
        _clock = clock;
        _timeout = timeout;
        _operationsMax = operationsMax;
        _owner = owner;
    }

    /// <summary>Waits for the turn and runs an operation.</summary>
    /// <exception cref="RequestRefusedException">Too many operations are waiting; this one was not started.</exception>
    /// <exception cref="TimeoutException">The turn did not come in time; the operation was not started.</exception>
    /// <exception cref="ObjectDisposedException">The client is stopped.</exception>
    public async Task<T> RunAsync<T>(Func<CancellationToken, Task<T>> operation, CancellationToken cancellationToken) =>
        (await TryRunAsync<T>(async token => await operation(token), cancellationToken)).GetOrThrow();

    /// <summary>Acts as <see cref="RunAsync"/>, but returns its own failures, and those that the operation returns.</summary>
    public async Task<Fallible<T>> TryRunAsync<T>(Func<CancellationToken, Task<Fallible<T>>> operation, CancellationToken cancellationToken)
    {
        if (_stopping.IsCancellationRequested)
        {
            return NewStoppedException();
        }

        using LinkedCancellation? linked = cancellationToken.CanBeCanceled ? new LinkedCancellation(cancellationToken, _stopping.Token)
            : null;
        CancellationToken token = linked?.Token ?? _stopping.Token;
        int operations = Interlocked.Increment(ref _operations);
        try
        {
            if (operations > _operationsMax)
            {
                return new RequestRefusedException(
                    $"{_operationsMax} operations of this client are in progress: wait for some of them, or use more clients");
            }

            bool wasCancelled = token.IsCancellationRequested;
            using AsyncLock.Holder? turn = operations == 1 ? await _turn.TryEnterAsync(token) : await WaitAsync(token);
            Fallible<T> result = turn is not null ? await operation(token)
                : wasCancelled ? new OperationCanceledException(token)
                : token.IsCancellationRequested ? CancelledWait.By(token)
                : new TimeoutException($"earlier operations of this client took all of {_timeout.TotalSeconds:0.###} s");
            return result.Failure is OperationCanceledException && IsStoppedFirst(cancellationToken) ? NewStoppedException() : result;
        }
        catch (OperationCanceledException) when (IsStoppedFirst(cancellationToken))
        {
            return NewStoppedException();
        }
        finally
        {
            Interlocked.Decrement(ref _operations);
        }
    }

    /// <summary>
    /// Cancels the current operation, waits for it to end, and runs <paramref name="close"/>. Idempotent and thread-safe.
    /// </summary>
    public async Task StopAsync(Func<Task> close)
    {
        _stopping.Cancel();
        using AsyncLock.Holder turn = await _turn.EnterAsync(Uninterrupted.Token);
        await close();
    }

    private ObjectDisposedException NewStoppedException() => new(_owner, "the client is stopped");

    private bool IsStoppedFirst(CancellationToken caller) => _stopping.IsCancellationRequested && !caller.IsCancellationRequested;

    private async Task<AsyncLock.Holder?> WaitAsync(CancellationToken token)
    {
        using var deadline = Deadline.After(_clock, _timeout, token);
        return await _turn.TryEnterAsync(deadline.Token);
    }
}
