// ReadAllAsync awaits its channel with ConfigureAwait(false), and the channel then queues the awaited operation itself to the pool's global
// queue. That cannot be prevented, but the operation can be emptied first. Executing it then only marks it as complete, which the scheduler
// and the real pool may both do, in any order, as long as the channel never reuses the operation.

using System.Reflection;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>The continuation of a channel's operation, taken out of it just before the operation goes to the real thread pool.</summary>
internal sealed class DetachedContinuation(IThreadPoolWorkItem operation, Action<object?> callback, object? state) : IThreadPoolWorkItem
{
    /// <summary>Returns null if the operation keeps its continuation in another way.</summary>
    public static DetachedContinuation? TakeFrom(IThreadPoolWorkItem operation)
    {
        FieldInfo? callbackField = RuntimeMembers.FindField(operation.GetType(), "_continuation");
        FieldInfo? stateField = RuntimeMembers.FindField(operation.GetType(), "_continuationState");
        FieldInfo? isReusedField = RuntimeMembers.FindField(operation.GetType(), "_pooled");
        if (stateField is null || isReusedField is null || callbackField?.GetValue(operation) is not Action<object?> callback)
        {
            return null;
        }

        isReusedField.SetValue(operation, false);
        callbackField.SetValue(operation, (Action<object?>)(static _ => { }));
        return new DetachedContinuation(operation, callback, stateField.GetValue(operation));
    }

    /// <summary>Whether an operation is still in its channel's list of waiters, and was not cancelled.</summary>
    public static bool IsPending(IThreadPoolWorkItem operation) =>
        RuntimeMembers.Read(operation, "<Next>k__BackingField") is not null && RuntimeMembers.Read(operation, "_error") is null;

    public void Execute()
    {
        operation.Execute();
        callback(state);
    }
}
