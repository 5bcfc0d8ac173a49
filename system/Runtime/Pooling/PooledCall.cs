using System.Threading.Tasks.Sources;

namespace SimGraph.Runtime.Pooling;

/// <summary>A waiting call of an async method, and the source of its value task. It returns to its pool with the result.</summary>
internal abstract class PooledCall<TResult> : IValueTaskSource<TResult>, IValueTaskSource
{
    private readonly Stack<PooledCall<TResult>> _free;
    private readonly Action _resume;
    private ManualResetValueTaskSourceCore<TResult> _source;
    private ExecutionContext? _executionContext;
    private SynchronizationContext? _task;

    protected PooledCall(Stack<PooledCall<TResult>> free)
    {
        _free = free;
        _resume = Resume;
    }

    public short Version => _source.Version;

    /// <summary>Returns the continuation for the await that begins now.</summary>
    public Action Suspend()
    {
        _executionContext = ExecutionContext.Capture();
        _task = SynchronizationContext.Current;
        return _resume;
    }

    public void SetResult(TResult result) => _source.SetResult(result);

    public void SetException(Exception exception) => _source.SetException(exception);

    public ValueTaskSourceStatus GetStatus(short token) => _source.GetStatus(token);

    /// <summary>The caller resumes inline, as it does after a task. A posted continuation would add a step to the run.</summary>
    public void OnCompleted(Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags)
    {
        Invariant.Check(SynchronizationContext.Current == _task, "a pooled call is awaited by the task that made it");
        _source.OnCompleted(continuation, state, token, flags & ~ValueTaskSourceOnCompletedFlags.UseSchedulingContext);
    }

    public TResult GetResult(short token)
    {
        Invariant.Check(_source.GetStatus(token) != ValueTaskSourceStatus.Pending, "the result of a call is taken after its end");
        try
        {
            return _source.GetResult(token);
        }
        finally
        {
            _source.Reset();
            (_executionContext, _task) = (null, null);
            Clear();
            _free.Push(this);
        }
    }

    void IValueTaskSource.GetResult(short token) => GetResult(token);

    protected abstract void MoveNext();

    /// <summary>Releases the arguments and local variables of the call.</summary>
    protected abstract void Clear();

    private void Resume()
    {
        if (_executionContext is { } context)
        {
            ExecutionContext.Run(context, static call => ((PooledCall<TResult>)call!).MoveNext(), this);
        }
        else
        {
            MoveNext();
        }
    }
}
