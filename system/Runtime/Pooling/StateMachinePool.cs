using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Coyote.Rewriting;

namespace SimGraph.Runtime.Pooling;

/// <summary>
/// Keeps the heap objects of completed async calls for the next calls of the same methods. It never holds more of them than once waited at
/// the same time. Not thread-safe.
/// </summary>
/// <remarks>Rewritten code must not read the current context. Under Coyote, nothing else in this class runs.</remarks>
[SkipRewriting]
internal sealed class StateMachinePool
{
    private readonly Dictionary<nint, object> _freeByMethod = [];

    /// <summary>The pool of the running task; null in production and under Coyote.</summary>
    public static StateMachinePool? Current => (SynchronizationContext.Current as IStateMachinePoolOwner)?.StateMachines;

    /// <summary>Moves a state machine from the stack to the heap.</summary>
    /// <param name="stateMachine">The state machine.</param>
    /// <param name="call">The field of its builder. It is set before the copy is made, so that both copies have it.</param>
    public void Rent<TResult, TStateMachine>(ref TStateMachine stateMachine, out PooledCall<TResult> call)
        where TStateMachine : IAsyncStateMachine
    {
        ref object? slot = ref CollectionsMarshal.GetValueRefOrAddDefault(_freeByMethod, typeof(TStateMachine).TypeHandle.Value, out _);
        var free = (Stack<PooledCall<TResult>>)(slot ??= new Stack<PooledCall<TResult>>());
        call = free.Count > 0 ? free.Pop() : new Box<TResult, TStateMachine>(free);
        ((Box<TResult, TStateMachine>)call).StateMachine = stateMachine;
    }

    private sealed class Box<TResult, TStateMachine>(Stack<PooledCall<TResult>> free) : PooledCall<TResult>(free)
        where TStateMachine : IAsyncStateMachine
    {
        public TStateMachine? StateMachine;

        protected override void MoveNext() => StateMachine!.MoveNext();

        protected override void Clear() => StateMachine = default;
    }
}
