using System.Runtime.CompilerServices;
using SimGraph.Simulation.Interception.Processes;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Makes the work of the thread pool, and the continuations of tasks, steps of the run.</summary>
internal static class PoolDetours
{
    private const string Threading = "System.Threading", Tasks = "System.Threading.Tasks";

    private static InterceptedRun Run => InterceptedRun.Current;

    [Replaces($"{Threading}.ThreadPoolWorkQueue", "Enqueue")]
    private static void Enqueue(object queue, object item, bool isGlobal) => Queue(item, isGlobal, isLongRunning: false);

    [Replaces($"{Threading}.ThreadPoolWorkQueue", "EnqueueAtHighPriority")]
    private static void EnqueueUrgent(object queue, object item) => Queue(item, isGlobal: true, isLongRunning: false);

    [Replaces($"{Tasks}.ThreadPoolTaskScheduler", "QueueTask")]
    private static void QueueTask(object scheduler, Task task) => Queue(
        task,
        task.CreationOptions.HasFlag(TaskCreationOptions.PreferFairness),
        task.CreationOptions.HasFlag(TaskCreationOptions.LongRunning));

    [Replaces($"{Threading}.ThreadPool", "TryPopCustomWorkItem")]
    private static bool TakeBack(object item) => ProcessPool.Current.TryTakeBack(item, Run.Baton.EnsureSelf());

    [Detour($"{Tasks}.AwaitTaskContinuation", "RunOrScheduleAction")]
    private static bool Resume(object continuation, bool mayRunInline)
    {
        ProcessTrails.NoteResuming(continuation);
        return Run.World.IsUnwinding || (mayRunInline && Run.Continuations.TryRun(continuation));
    }

    [Detour($"{Tasks}.SynchronizationContextAwaitTaskContinuation", "Run")]
    private static bool ResumeInContext(object continuation, Task completed, bool mayRunInline)
    {
        ProcessTrails.NoteResuming(continuation);
        return Run.World.IsUnwinding || (mayRunInline && Run.Continuations.TryRunInContext(continuation));
    }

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

    private static void Queue(object item, bool isGlobal, bool isLongRunning)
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
            return;
        }

        if (run.Pool.Assign(item, resumed) is not { Incarnation.IsAlive: true } owner)
        {
            return;
        }

        if (isLongRunning)
        {
            ThreadDetours.StartLongRunning(owner, item);
            return;
        }

        // The owner may be of another process than the caller.
        ProcessPool pool;
        using (owner.Enter())
        {
            pool = ProcessPool.Current;
        }

        pool.Queue(owner, item, !isGlobal && run.Baton.EnsureSelf() is { IsOfPool: true } worker ? worker : null);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern bool TryExecuteTask(TaskScheduler scheduler, Task task);
}
