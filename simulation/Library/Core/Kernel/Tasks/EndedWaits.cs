// A run ends while many of its methods wait. A finalizer, such as that of PeriodicTimer, or the test itself may complete such a wait later.
// A plain await then goes to its simulated task, which drops it. But after ConfigureAwait(false), the method would resume on a real thread.

using System.Reflection;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Disconnects the async methods of a run that has ended from what they await, so that they never resume.</summary>
internal static class EndedWaits
{
    private static readonly Action<Task, object> RemoveContinuation =
        RuntimeMembers.Method(typeof(Task), "RemoveContinuation").CreateDelegate<Action<Task, object>>();

    /// <summary>Empties the work of <c>ContinueWith</c> that has not begun.</summary>
    public static void DropDelegates(IEnumerable<Task> tasks)
    {
        foreach (Task task in tasks.Where(static one => one.Status == TaskStatus.WaitingForActivation))
        {
            if (CallSites.IsOwn(TaskInternals.DelegateOf(task)?.Method.DeclaringType))
            {
                TaskInternals.DropDelegate(task);
            }
        }
    }

    public static void Disconnect(IEnumerable<Task> tasks)
    {
        Task[] unfinished = [.. tasks.Where(static task => !task.IsCompleted)];
        DropDelegates(unfinished);
        foreach (Task method in unfinished)
        {
            object? awaited = TaskInternals.AwaitedIn(method);
            if (awaited is Task task)
            {
                foreach (object link in TaskInternals.ContinuationsOf(task).Where(one => TaskInternals.TaskResumedBy(one) == method))
                {
                    RemoveContinuation(task, link);
                }
            }
            else if (awaited is not null && !TryDisconnect(awaited, method))
            {
                DisconnectCore(awaited, method);
            }
        }
    }

    // Most sources of a ValueTask keep their continuation in a field of the struct ManualResetValueTaskSourceCore.
    private static void DisconnectCore(object source, Task method)
    {
        foreach (FieldInfo field in source.GetType().GetFields(RuntimeMembers.Any & ~BindingFlags.Static))
        {
            if (field.FieldType.IsValueType && field.GetValue(source) is { } core && TryDisconnect(core, method))
            {
                field.SetValue(source, core);
            }
        }
    }

    private static bool TryDisconnect(object source, Task method)
    {
        if (TaskInternals.TaskResumedBy(RuntimeMembers.Read(source, "_continuationState")) != method)
        {
            return false;
        }

        RuntimeMembers.FindField(source.GetType(), "_continuation")?.SetValue(source, (Action<object?>)(static _ => { }));
        return true;
    }
}
