// A server has no SynchronizationContext. So the call that completes a task also runs the methods that await it, before it returns, unless
// the task has RunContinuationsAsynchronously. Many bugs need that, such as a waiter that changes the list over which its waker loops.
// In a run, each simulated task is a context, and .NET would queue the continuation instead.

using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Runs the continuation of an await inside the call that completes its task, as a server does.</summary>
internal sealed class InlineContinuations(World world, TaskTracker tasks)
{
    public const string OfRuntimeAsync = "System.Runtime.CompilerServices.RuntimeAsyncTaskContinuation";

    private static readonly FieldInfo FlagsField = RuntimeMembers.Field(RuntimeMembers.Type(OfRuntimeAsync), "Flags");
    private static readonly int OnThreadPool = (int)Enum.Parse(FlagsField.FieldType, "ContinueOnThreadPool");
    private static readonly Type InContext = RuntimeMembers.Type("System.Threading.Tasks.SynchronizationContextAwaitTaskContinuation");
    private static readonly FieldInfo ContextField = RuntimeMembers.Field(InContext, "m_syncContext");
    private static readonly FieldInfo ActionField = RuntimeMembers.Field(InContext, "m_action");

    /// <summary>Runs the continuation of <c>ConfigureAwait(false)</c>: an action, or the box of a state machine.</summary>
    public bool TryRun(object continuation)
    {
        Task? resumed = TaskInternals.TaskResumedBy(continuation);
        return (resumed is null || !(tasks.IsOfEndedProcess(resumed) || tasks.IsOfOutside(resumed)))
            && TryRunAs((resumed is null ? null : tasks.OwnerOf(resumed)) ?? world.Scheduler.Current, continuation);
    }

    /// <summary>Runs the continuation of <c>ConfigureAwait(false)</c> in a runtime-async method, as most methods of .NET are.</summary>
    public bool TryRunRuntimeTask(object continuation)
    {
        int flags = (int)FlagsField.GetValue(continuation)!;
        if ((flags & OnThreadPool) == 0)
        {
            return false;
        }

        // .NET uses the object again for a later await, so it clears the flag before it resumes the method.
        FlagsField.SetValue(continuation, flags & ~OnThreadPool);
        if (TryRun(TaskInternals.TaskResumedBy(continuation)!))
        {
            return true;
        }

        FlagsField.SetValue(continuation, flags);
        return false;
    }

    /// <summary>Runs the continuation of a plain await. The simulator's own methods rely on being queued, so they are left out.</summary>
    public bool TryRunInContext(object wrapper) =>
        ContextField.GetValue(wrapper) is SimulatedTask owner && owner != world.Scheduler.Current
        && ActionField.GetValue(wrapper) is Action action
        && CallSites.IsOwn(TaskInternals.StateMachineOf(TaskInternals.TaskResumedBy(action))?.GetType())
        && TryRunAs(owner, action);

    // Processes share no thread, even if a scenario lets them share a task.
    private bool TryRunAs(SimulatedTask? owner, object continuation)
    {
        bool isInSameProcess = owner is { Incarnation.IsAlive: true } && owner.Incarnation == world.Scheduler.Current?.Incarnation;
        if (!isInSameProcess || owner is { HasEnded: true, MayBeOutlived: false } || TaskScheduler.Current != TaskScheduler.Default)
        {
            return false;
        }

        using (owner!.Enter())
        {
            if (continuation is Action action)
            {
                action();
            }
            else
            {
                LocalPoolQueue.Execute(continuation);
            }
        }

        return true;
    }
}
