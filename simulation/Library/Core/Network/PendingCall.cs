// One pending read, write or accept. Its owner reuses it, so waiting allocates nothing. The continuation is always posted to the waiting
// task's SynchronizationContext and never runs on the completing stack. This also holds with AsTask, where the framework's own source would
// resume on the thread pool.

using System.Threading.Tasks.Sources;
using SimGraph.Runtime;

namespace SimGraph.Simulation.Network;

/// <summary>A reusable source of value tasks: one waiting call at a time.</summary>
internal sealed class PendingCall<T> : IValueTaskSource<T>, IValueTaskSource<Fallible<T>>, IValueTaskSource
{
    private static readonly SendOrPostCallback Resume = static state => ((PendingCall<T>)state!).RunContinuation();

    private Action<object?>? _continuation;
    private object? _state;
    private SynchronizationContext? _context;
    private CancellationTokenRegistration _cancellation;
    private Exception? _error;
    private T? _result;
    private short _version;
    private bool _isCompleted;

    /// <summary>True while the call has neither a result nor an error.</summary>
    public bool IsWaiting { get; private set; }

    /// <summary>Starts a wait. The callback receives the state when the token is cancelled.</summary>
    public void Begin(Action<object?, CancellationToken> cancelled, object state, CancellationToken cancellationToken)
    {
        Invariant.Check(!IsWaiting, "one call of a kind waits at a time on a connection or listener");
        _version++;
        _continuation = null;
        _error = null;
        _isCompleted = false;
        IsWaiting = true;
        _cancellation = cancellationToken.UnsafeRegister(cancelled, state);
    }

    /// <summary>Returns the task of the current call.</summary>
    public ValueTask<T> ResultAsync() => new(this, _version);

    /// <summary>Returns the task of the current call, without its result.</summary>
    public ValueTask EndAsync() => new(this, _version);

    /// <summary>Returns the task of the current call, which returns an error instead of throwing it.</summary>
    public ValueTask<Fallible<T>> ResultOrErrorAsync() => new(this, _version);

    public void Complete(T result)
    {
        _result = result;
        Finish();
    }

    public void Fail(Exception error)
    {
        _error = error;
        Finish();
    }

    public ValueTaskSourceStatus GetStatus(short token)
    {
        CheckVersion(token);
        return !_isCompleted ? ValueTaskSourceStatus.Pending
            : _error is null ? ValueTaskSourceStatus.Succeeded
            : _error is OperationCanceledException ? ValueTaskSourceStatus.Canceled
            : ValueTaskSourceStatus.Faulted;
    }

    public void OnCompleted(Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags)
    {
        CheckVersion(token);
        Invariant.Check(_continuation is null, "a waiting call is awaited once");
        _continuation = continuation;
        _state = state;
        _context = SynchronizationContext.Current
            ?? throw new InvalidOperationException("a simulated network call is awaited outside every simulated task");
        if (_isCompleted)
        {
            _context.Post(Resume, this);
        }
    }

    public T GetResult(short token)
    {
        Fallible<T> taken = Take(token);
        return taken.Failure is { } error ? throw error : taken.Value;
    }

    void IValueTaskSource.GetResult(short token) => GetResult(token);

    Fallible<T> IValueTaskSource<Fallible<T>>.GetResult(short token) => Take(token);

    ValueTaskSourceStatus IValueTaskSource<Fallible<T>>.GetStatus(short token) =>
        GetStatus(token) == ValueTaskSourceStatus.Pending ? ValueTaskSourceStatus.Pending : ValueTaskSourceStatus.Succeeded;

    private Fallible<T> Take(short token)
    {
        CheckVersion(token);
        Invariant.Check(_isCompleted, "the result of a call is taken after its end");
        _version++;
        Fallible<T> taken = _error ?? new Fallible<T>(_result!);
        _error = null;
        _result = default;
        return taken;
    }

    private void Finish()
    {
        Invariant.Check(IsWaiting, "a call ends once");
        IsWaiting = false;
        _isCompleted = true;
        _cancellation.Dispose();
        _cancellation = default;
        if (_continuation is not null)
        {
            _context!.Post(Resume, this);
        }
    }

    private void RunContinuation()
    {
        Action<object?> continuation = _continuation!;
        object? state = _state;
        _continuation = null;
        _state = null;
        _context = null;
        continuation(state);
    }

    private void CheckVersion(short token)
    {
        if (token != _version)
        {
            throw new InvalidOperationException("the task of a read, write or accept was awaited twice, or after the next call had begun");
        }
    }
}
