using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>
/// The suspended async method that a work item of the thread pool resumes. When a library sends a continuation to the pool, the stack
/// shows only the code that wakes it, but the call that matters is the waiting one.
/// </summary>
/// <param name="Task">The task of the method.</param>
/// <param name="Machine">Its state machine; for <c>ValueTask.AsTask</c> and runtime-async, which have none, the task.</param>
/// <param name="Number">The number of its await.</param>
/// <param name="Awaited">The task or other source that it awaits.</param>
internal sealed record AwaitingCall(Task Task, object Machine, int Number, object? Awaited)
{
    /// <summary>Returns the suspended methods among these tasks.</summary>
    public static IEnumerable<AwaitingCall> In(IEnumerable<Task> tasks)
    {
        foreach (Task task in tasks.Where(static task => !task.IsCompleted))
        {
            if (TaskInternals.StateMachineOf(task) is { } machine && TaskInternals.AwaitNumberOf(machine) is { } number)
            {
                yield return new AwaitingCall(task, machine, number, TaskInternals.AwaitedBy(machine));
            }
            else if ((TaskInternals.SourceOf(task) ?? RuntimeAsyncFrame.AwaitedIn(task)) is { } source)
            {
                yield return new AwaitingCall(task, task, 0, source);
            }
        }
    }

    /// <summary>Follows the awaits outwards to the user's own method; null if none waits for this one.</summary>
    /// <param name="tasks">The tasks of the run.</param>
    public OutsideCall? FindUsersAwait(IEnumerable<Task> tasks)
    {
        List<AwaitingCall> others = [.. In(tasks)];
        AwaitingCall? caller = this;
        AwaitingCall? called = null;
        while (caller is not null && !CallSites.IsOwn(caller.Machine.GetType()))
        {
            called = caller;
            others.RemoveAll(other => other.Task == called.Task);

            // The consumer of an async iterator awaits its state machine.
            caller = others.Find(other => other.Awaited == called.Task || other.Awaited == called.Machine);
        }

        MethodInfo? method = called?.Machine is IAsyncStateMachine machine ? WaitingMethod.MoveNextOf(machine) : null;
        return caller is null ? null : OutsideCall.OfAwait(method, WaitingMethod.MoveNextOf(caller.Machine), caller.Number);
    }
}
