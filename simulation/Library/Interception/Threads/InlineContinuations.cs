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
    private static readonly Type InContext = RuntimeMembers.Type("System.Threading.Tasks.SynchronizationContextAwaitTaskContinuation");
    private static readonly FieldInfo ContextField = RuntimeMembers.Field(InContext, "m_syncContext");
    private static readonly FieldInfo ActionField = RuntimeMembers.Field(InContext, "m_action");

    /// <param name="owner">The simulated task whose code it is.</param>
    /// <param name="continuation">An action, or the task of an async method.</param>
    public static void RunAs(SimulatedTask owner, object continuation)
    {
        using (owner.Enter())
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
    }

    /// <summary>Runs the continuation of <c>ConfigureAwait(false)</c>: an action, or the box of a state machine.</summary>
    public bool TryRun(object continuation) => TryRunAs(FindOwner(TaskInternals.TaskResumedBy(continuation)), continuation);

    /// <summary>Runs the continuation of a plain await. The simulator's own methods rely on being queued, so they are left out.</summary>
    public bool TryRunInContext(object wrapper) =>
        ContextField.GetValue(wrapper) is SimulatedTask owner && owner != world.Scheduler.Current
        && ActionField.GetValue(wrapper) is Action action
        && CallSites.IsOwn(TaskInternals.StateMachineOf(TaskInternals.TaskResumedBy(action))?.GetType())
        && MayRunAs(owner) && TryRunAs(owner, action);

    /// <summary>Returns the simulated task as which a method continues after <c>ConfigureAwait(false)</c>; null if it is queued.</summary>
    /// <param name="resumed">The task of the method; null if that is unknown.</param>
    public SimulatedTask? FindOwner(Task? resumed) =>
        (resumed is null || !(tasks.IsOfEndedProcess(resumed) || tasks.IsOfOutside(resumed)))
        && ((resumed is null ? null : tasks.OwnerOf(resumed)) ?? world.Scheduler.Current) is { } owner && MayRunAs(owner) ? owner : null;

    /// <summary>Whether code of a simulated task may run now. Processes share no thread, even if they share a task.</summary>
    public bool MayRunAs(SimulatedTask owner) => owner.Incarnation.IsAlive && owner.Incarnation == world.Scheduler.Current?.Incarnation
        && owner is not { HasEnded: true, MayBeOutlived: false } && TaskScheduler.Current == TaskScheduler.Default
        && !IsOfProgram(SynchronizationContext.Current);

    // .NET keeps the continuations of other code off a thread with such a context, which they may wait for.
    private static bool IsOfProgram(SynchronizationContext? context) =>
        context is not (null or SimulatedTask or EventContext) && context.GetType() != typeof(SynchronizationContext);

    private static bool TryRunAs(SimulatedTask? owner, object continuation)
    {
        if (owner is not null)
        {
            RunAs(owner, continuation);
        }

        return owner is not null;
    }
}
