// A pooled call can be awaited only once, by the task that made it, which a public method cannot demand. Each pooled method also costs
// compilation time, so only frequent ones are pooled. The caller resumes inline, so a run has the same steps as without the pool.
//
// With .NET's PoolingAsyncValueTaskMethodBuilder, a method always posts its caller's continuation, which adds steps and saves no CPU time.
// Its pool is also static state that runs would share, and Coyote's rewriting makes such methods invalid.

using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.Runtime.Pooling;

/// <summary>
/// Builds an async method whose state machine comes from the <see cref="StateMachinePool"/> of the running task.
/// Without a pool, it is the default builder. Use it only for internal methods whose callers await them at once.
/// </summary>
[StructLayout(LayoutKind.Auto)]
internal struct PooledBuilder
{
    private AsyncValueTaskMethodBuilder _default;
    private PooledCall<bool>? _call;
    private bool _hasWaited;

    public ValueTask Task => _call is null ? _default.Task : new ValueTask(_call, _call.Version);

    public static PooledBuilder Create() => new() { _default = AsyncValueTaskMethodBuilder.Create() };

    public void Start<TStateMachine>(ref TStateMachine stateMachine)
        where TStateMachine : IAsyncStateMachine => _default.Start(ref stateMachine);

    public void SetStateMachine(IAsyncStateMachine stateMachine) => _default.SetStateMachine(stateMachine);

    public void SetResult()
    {
        if (_call is null)
        {
            _default.SetResult();
        }
        else
        {
            _call.SetResult(true);
        }
    }

    public void SetException(Exception exception)
    {
        if (_call is null)
        {
            _default.SetException(exception);
        }
        else
        {
            _call.SetException(exception);
        }
    }

    public void AwaitOnCompleted<TAwaiter, TStateMachine>(ref TAwaiter awaiter, ref TStateMachine stateMachine)
        where TAwaiter : INotifyCompletion
        where TStateMachine : IAsyncStateMachine
    {
        if (IsPooled(ref stateMachine))
        {
            awaiter.OnCompleted(_call.Suspend());
        }
        else
        {
            _default.AwaitOnCompleted(ref awaiter, ref stateMachine);
        }
    }

    public void AwaitUnsafeOnCompleted<TAwaiter, TStateMachine>(ref TAwaiter awaiter, ref TStateMachine stateMachine)
        where TAwaiter : ICriticalNotifyCompletion
        where TStateMachine : IAsyncStateMachine
    {
        if (IsPooled(ref stateMachine))
        {
            awaiter.UnsafeOnCompleted(_call.Suspend());
        }
        else
        {
            _default.AwaitUnsafeOnCompleted(ref awaiter, ref stateMachine);
        }
    }

    [MemberNotNullWhen(true, nameof(_call))]
    private bool IsPooled<TStateMachine>(ref TStateMachine stateMachine)
        where TStateMachine : IAsyncStateMachine
    {
        if (!_hasWaited)
        {
            _hasWaited = true;
            StateMachinePool.Current?.Rent(ref stateMachine, out _call);
        }

        return _call is not null;
    }
}

/// <inheritdoc cref="PooledBuilder"/>
[StructLayout(LayoutKind.Auto)]
internal struct PooledBuilder<TResult>
{
    private AsyncValueTaskMethodBuilder<TResult> _default;
    private PooledCall<TResult>? _call;
    private bool _hasWaited;

    public ValueTask<TResult> Task => _call is null ? _default.Task : new ValueTask<TResult>(_call, _call.Version);

    public static PooledBuilder<TResult> Create() => new() { _default = AsyncValueTaskMethodBuilder<TResult>.Create() };

    public void Start<TStateMachine>(ref TStateMachine stateMachine)
        where TStateMachine : IAsyncStateMachine => _default.Start(ref stateMachine);

    public void SetStateMachine(IAsyncStateMachine stateMachine) => _default.SetStateMachine(stateMachine);

    public void SetResult(TResult result)
    {
        if (_call is null)
        {
            _default.SetResult(result);
        }
        else
        {
            _call.SetResult(result);
        }
    }

    public void SetException(Exception exception)
    {
        if (_call is null)
        {
            _default.SetException(exception);
        }
        else
        {
            _call.SetException(exception);
        }
    }

    public void AwaitOnCompleted<TAwaiter, TStateMachine>(ref TAwaiter awaiter, ref TStateMachine stateMachine)
        where TAwaiter : INotifyCompletion
        where TStateMachine : IAsyncStateMachine
    {
        if (IsPooled(ref stateMachine))
        {
            awaiter.OnCompleted(_call.Suspend());
        }
        else
        {
            _default.AwaitOnCompleted(ref awaiter, ref stateMachine);
        }
    }

    public void AwaitUnsafeOnCompleted<TAwaiter, TStateMachine>(ref TAwaiter awaiter, ref TStateMachine stateMachine)
        where TAwaiter : ICriticalNotifyCompletion
        where TStateMachine : IAsyncStateMachine
    {
        if (IsPooled(ref stateMachine))
        {
            awaiter.UnsafeOnCompleted(_call.Suspend());
        }
        else
        {
            _default.AwaitUnsafeOnCompleted(ref awaiter, ref stateMachine);
        }
    }

    [MemberNotNullWhen(true, nameof(_call))]
    private bool IsPooled<TStateMachine>(ref TStateMachine stateMachine)
        where TStateMachine : IAsyncStateMachine
    {
        if (!_hasWaited)
        {
            _hasWaited = true;
            StateMachinePool.Current?.Rent(ref stateMachine, out _call);
        }

        return _call is not null;
    }
}
