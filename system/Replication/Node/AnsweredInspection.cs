using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Concurrency;

namespace SimGraph.Replication.Node;

/// <summary>An inspection whose result a caller awaits.</summary>
internal abstract class AnsweredInspection<TResult> : ReplicaInspection
{
    private readonly object _gate = new();
    private readonly TaskCompletionSource<TResult> _result = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The result if the node is stopping.</summary>
    protected abstract TResult Nothing { get; }

    public override void Refuse() => Answer(Nothing);

    /// <summary>Waits for the result, which then belongs to the caller.</summary>
    public async Task<TResult> WaitAsync(CancellationToken cancellationToken)
    {
        using TokenSubscription subscription = cancellationToken.Subscribe(
            static (state, token) => ((AnsweredInspection<TResult>)state!).Cancel(token), this);
        return await _result.Task;
    }

    /// <summary>Sets a result that needs no disposal.</summary>
    protected void Answer(TResult result)
    {
        lock (_gate)
        {
            _result.TrySetResult(result);
        }
    }

    /// <summary>
    /// Sets a result with a frozen state. Freezes nothing if the caller has cancelled, because the state would never be released.
    /// </summary>
    protected void AnswerFrozen(ReplicatedStateMachine machine, Func<FrozenState, TResult> resultOf)
    {
        lock (_gate)
        {
            if (!_result.Task.IsCompleted)
            {
                _result.SetResult(resultOf(machine.Freeze()));
            }
        }
    }

    private void Cancel(CancellationToken token)
    {
        lock (_gate)
        {
            _result.TrySetCanceled(token);
        }
    }
}
