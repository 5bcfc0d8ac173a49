// ReadAllAsync awaits its channel with ConfigureAwait(false), and the channel then queues the awaited operation itself to the pool's global
// queue. That cannot be prevented, but the operation can be emptied first: the real pool then runs a signal in place of the continuation.

using System.Reflection;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>The continuation of an awaited operation, taken out of it just before the operation goes to the real thread pool.</summary>
internal sealed class DetachedContinuation(Action<object?> callback, object? state) : IThreadPoolWorkItem
{
    private volatile bool _isOperationDone;

    /// <summary>Returns null if the operation keeps its continuation in another way.</summary>
    public static DetachedContinuation? TakeFrom(object operation)
    {
        FieldInfo? callbackField = FieldOf(operation.GetType(), "_continuation");
        FieldInfo? stateField = FieldOf(operation.GetType(), "_continuationState");
        if (stateField is null || callbackField?.GetValue(operation) is not Action<object?> callback)
        {
            return null;
        }

        var detached = new DetachedContinuation(callback, stateField.GetValue(operation));
        callbackField.SetValue(operation, (Action<object?>)(_ => detached._isOperationDone = true));
        return detached;
    }

    /// <summary>Waits until the real pool has finished with the operation, which may be reused afterwards.</summary>
    public void WaitForOperation()
    {
        // A spin is no blocking wait of the run, and it sleeps only if the pool has no free thread.
        SpinWait.SpinUntil(() => _isOperationDone);
    }

    public void Execute() => callback(state);

    private static FieldInfo? FieldOf(Type? type, string name) =>
        type is null ? null : type.GetField(name, BindingFlags.Instance | BindingFlags.NonPublic) ?? FieldOf(type.BaseType, name);
}
