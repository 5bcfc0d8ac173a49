using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Concurrency;

namespace SimGraph.Replication.Node;

/// <summary>An inspection that somebody waits for.</summary>
internal abstract class AnsweredInspection<TResult> : ReplicaInspection
{
    private readonly object _gate = new();
    private readonly TaskCompletionSource<TResult> _result = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>What is found when the node stops.</summary>
    protected abstract TResult Nothing { get; }

    public override void Refuse() => Answer(Nothing);

    /// <summary>Waits for the result, which then belongs to the caller.</summary>
    public async Task<TResult> WaitAsync(CancellationToken cancellationToken)
    {
        using TokenSubscription subscription = cancellationToken.Subscribe(
            static (state, token) => ((AnsweredInspection<TResult>)state!).Cancel(token), this);
        return await _result.Task;
    }

    /// <summary>Gives a result that needs no disposal.</summary>
    protected void Answer(TResult result)
    {
        lock (_gate)
        {
            _result.TrySetResult(result);
        }
    }

    /// <summary>Gives a result with a frozen state. Nothing is frozen for a caller that has given up: nobody would release it.</summary>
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
