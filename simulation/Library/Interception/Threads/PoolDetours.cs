using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Makes the work of the thread pool, and the continuations of tasks, steps of the run.</summary>
internal static class PoolDetours
{
    private const string Threading = "System.Threading", Tasks = "System.Threading.Tasks";

    private static InterceptedRun Run => InterceptedRun.Current;

    // The last of these would give a long-running task a thread of its own.
    [Replaces($"{Threading}.ThreadPoolWorkQueue", "Enqueue")]
    [Replaces($"{Threading}.ThreadPoolWorkQueue", "EnqueueAtHighPriority")]
    [Replaces($"{Tasks}.ThreadPoolTaskScheduler", "QueueTask")]
    private static void Queue(object queue, object item)
    {
        InterceptedRun run = Run;
        run.World.Watchdog?.Interrupt();
        Task? resumed = TaskInternals.TaskResumedBy(item);
        if (run.World.IsUnwinding)
        {
            return;
        }

        if (resumed is not null && run.World.Tasks!.IsOfOutside(resumed))
        {
            // The run has woken an ordinary method, such as the reader of a log that all tests share. It must keep real time.
            using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
            ThreadPool.UnsafeQueueUserWorkItem(LocalPoolQueue.Execute, item, preferLocal: false);
        }
        else
        {
            run.Pool.Schedule(item, resumed);
        }
    }

    [Replaces($"{Threading}.ThreadPool", "TryPopCustomWorkItem")]
    private static bool TakeBack(object item) => Run.Pool.TryTakeBack((Task)item);

    [Detour($"{Tasks}.AwaitTaskContinuation", "RunOrScheduleAction")]
    private static bool Resume(object continuation, bool mayRunInline) =>
        Run.World.IsUnwinding || (mayRunInline && Run.Continuations.TryRun(continuation));

    [Detour($"{Tasks}.SynchronizationContextAwaitTaskContinuation", "Run")]
    private static bool ResumeInContext(object continuation, Task completed, bool mayRunInline) =>
        Run.World.IsUnwinding || (mayRunInline && Run.Continuations.TryRunInContext(continuation));

    // These only give the watchdog a way into a loop whose awaits never wait.
    [Detour("System.Runtime.CompilerServices.TaskAwaiter", "ValidateEnd")]
    [Detour($"{Tasks}.ValueTask", "ThrowIfCompletedUnsuccessfully")]
    [Detour($"{Tasks}.ValueTask`1", "get_Result")]
    private static void EndAwait() => Run.World.Watchdog?.Interrupt();

    [Detour($"{Tasks}.Task", "FromException")]
    private static void NoteFailure(Exception? exception)
    {
        if (exception is not (null or OperationCanceledException) && Run.World.Scheduler.Current is { } task)
        {
            Run.World.Tasks!.Unobserved.Suspect(exception, task);
        }
    }

    // A server has no SynchronizationContext, so an await returns to the TaskScheduler of its task. Actors rely on that.
    [Detour($"{Tasks}.TaskScheduler", "TryExecuteTask")]
    private static bool ExecuteInScheduler(TaskScheduler scheduler, Task task, out bool result)
    {
        result = false;
        if (SynchronizationContext.Current is not SimulatedTask context || scheduler.GetType()
            .Name == "SynchronizationContextTaskScheduler")
        {
            return false;
        }

        SynchronizationContext.SetSynchronizationContext(null);
        try
        {
            result = TryExecuteTask(scheduler, task);
            return true;
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(context);
        }
    }

    // The real pool serves the other tests. It must not change, nor replace a thread that only seems to be blocked.
    [Replaces($"{Threading}.ThreadPool", "SetMinThreads")]
    [Replaces($"{Threading}.ThreadPool", "SetMaxThreads")]
    private static bool Resize() => true;

    [Replaces($"{Threading}.ThreadPool", "NotifyThreadBlocked")]
    private static bool NoteBlocked() => false;

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern bool TryExecuteTask(TaskScheduler scheduler, Task task);
}
