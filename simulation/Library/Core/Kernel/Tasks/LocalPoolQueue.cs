// Every thread of the pool has a queue of its own. Task.Run, and the continuations of tasks, go there if the current thread has such a
// queue. So the run's thread gets one that the pool does not know: nothing steals from it, and the scheduler can run its items as steps.
// Work that asks for the pool's global queue cannot be caught in this way.

using System.Reflection;
using System.Runtime.CompilerServices;
using static SimGraph.Simulation.Kernel.RuntimeMembers;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Catches the work items that the current thread queues to the thread pool, until it is disposed.</summary>
internal sealed class LocalPoolQueue : IDisposable
{
    private static readonly Type? LocalsType = FindType("System.Threading.ThreadPoolWorkQueueThreadLocals");
    private static readonly FieldInfo? LocalsOfThread = FindField(LocalsType, "threadLocals");
    private static readonly FieldInfo? QueueOfLocals = FindField(LocalsType, "workStealingQueue");
    private static readonly MethodInfo? Pop = QueueOfLocals?.FieldType.GetMethod("LocalPop", Any, []);
    private static readonly FieldInfo? GlobalQueueOfLocals = FindField(LocalsType, "assignedGlobalWorkItemQueue");
    private static readonly object? GlobalQueue = Read(FindField(typeof(ThreadPool), "s_workQueue")?.GetValue(null), "workItems");

    private static readonly Action<Task, Thread?> ExecuteTask =
        Method(typeof(Task), "ExecuteDirectly").CreateDelegate<Action<Task, Thread?>>();

    private readonly object? _outer = LocalsOfThread!.GetValue(null);
    private readonly Func<object?> _pop;

    private LocalPoolQueue()
    {
        // The constructor would offer the queue to the pool's threads, and the finalizer would take it back.
        object locals = RuntimeHelpers.GetUninitializedObject(LocalsType!);
#pragma warning disable CA1816 // The object is the runtime's, and has nothing to release.
        GC.SuppressFinalize(locals);
#pragma warning restore CA1816
        object queue = Activator.CreateInstance(QueueOfLocals!.FieldType, nonPublic: true)!;
        QueueOfLocals.SetValue(locals, queue);
        GlobalQueueOfLocals!.SetValue(locals, GlobalQueue);
        _pop = Pop!.CreateDelegate<Func<object?>>(queue);
        LocalsOfThread!.SetValue(null, locals);
    }

    /// <summary>Returns null on a runtime whose thread pool is built differently.</summary>
    public static LocalPoolQueue? Install()
    {
        object?[] members = [LocalsOfThread, Pop, GlobalQueueOfLocals, GlobalQueue];
        return members.Contains(null) ? null : new LocalPoolQueue();
    }

    public static void Execute(object workItem)
    {
        if (workItem is Task task)
        {
            ExecuteTask(task, null);
        }
        else
        {
            ((IThreadPoolWorkItem)workItem).Execute();
        }
    }

    /// <summary>Returns the newest work item; null if there is none.</summary>
    public object? Take() => _pop();

    public void Dispose() => LocalsOfThread!.SetValue(null, _outer);
}
