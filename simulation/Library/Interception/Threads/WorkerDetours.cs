// The real pool serves the other tests. It must not change, nor replace a thread that only seems to be blocked. The same holds for the
// thread of the test, which is the first worker of its run.

using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Shows each process its own thread pool, and the workers of the run as threads of that pool.</summary>
internal static class WorkerDetours
{
    private const string PoolType = "System.Threading.ThreadPool", ThreadType = "System.Threading.Thread";

    private static ProcessPool Pool => ProcessPool.Current;

    [Replaces(PoolType, "SetMinThreads")]
    private static bool SetMin(int workers, int ports) => Adjust(Pool.Size.TrySetMin(workers, ports));

    [Replaces(PoolType, "SetMaxThreads")]
    private static bool SetMax(int workers, int ports) => Adjust(Pool.Size.TrySetMax(workers, ports));

    [Replaces(PoolType, "GetMinThreads")]
    private static void GetMin(out int workers, out int ports) => (workers, ports) = Pool.Size.Min;

    [Replaces(PoolType, "GetMaxThreads")]
    private static void GetMax(out int workers, out int ports) => (workers, ports) = Pool.Size.Max;

    [Replaces(PoolType, "GetAvailableThreads")]
    private static void GetAvailable(out int workers, out int ports) => (workers, ports) = Pool.Available;

    [Replaces(PoolType, "get_ThreadCount")]
    private static int CountThreads() => Pool.ThreadCount;

    [Replaces(PoolType, "get_PendingWorkItemCount")]
    private static long CountPending() => Pool.Pending;

    [Replaces(PoolType, "get_CompletedWorkItemCount")]
    private static long CountCompleted() => Pool.Completed;

    [Replaces(PoolType, "NotifyThreadBlocked")]
    private static bool NoteBlocked() => false;

    [Detour(ThreadType, "get_IsThreadPoolThread")]
    [Detour(ThreadType, "get_IsBackground")]
    private static bool IsWorker(Thread thread, out bool result)
    {
        RunThread? worker = FindWorker(thread);
        result = worker is { IsOfPool: true };
        return worker is not null;
    }

    [Detour(ThreadType, "set_IsBackground")]
    private static bool SetBackground(Thread thread) => FindWorker(thread) is not null;

    [Detour(ThreadType, "get_Name")]
    private static bool GetName(Thread thread, out string? result)
    {
        RunThread? worker = FindWorker(thread);
        result = worker is null ? null : SettingsOf(worker).Name ?? (worker.IsOfPool ? ".NET TP Worker" : null);
        return worker is not null;
    }

    [Detour(ThreadType, "set_Name")]
    private static bool SetName(Thread thread, string? name)
    {
        RunThread? worker = FindWorker(thread);
        worker?.Settings = SettingsOf(worker) with { Name = name };
        return worker is not null;
    }

    [Detour(ThreadType, "get_Priority")]
    private static bool GetPriority(Thread thread, out ThreadPriority result)
    {
        RunThread? worker = FindWorker(thread);
        result = worker is null ? default : SettingsOf(worker).Priority;
        return worker is not null;
    }

    [Detour(ThreadType, "set_Priority")]
    private static bool SetPriority(Thread thread, ThreadPriority priority)
    {
        // .NET rejects the bad values.
        RunThread? worker = Enum.IsDefined(priority) ? FindWorker(thread) : null;
        worker?.Settings = SettingsOf(worker) with { Priority = priority };
        return worker is not null;
    }

    // A thread of a server has no context. Code that has set one of its own for a while gets that of its task back, except in a
    // TaskScheduler of its own. A machine on which every call is awaited relies on its context.
    [Replaces(PatchedFiles.HookType, "FindContext")]
    private static object? FindContext()
    {
        World world = InterceptedRun.Current.World;
        return world.RunningProcess is { Machine.CallsAreAwaited: true } ? null
            : SynchronizationContext.Current is (SimulatedTask or EventContext) and var own ? own
            : TaskScheduler.Current == TaskScheduler.Default ? world.Scheduler.Current : null;
    }

    private static RunThread? FindWorker(Thread thread) =>
        InterceptedRun.Current.Baton.Find(thread.ManagedThreadId) is { Kind: RunThreadKind.Worker } worker ? worker : null;

    private static WorkerSettings SettingsOf(RunThread worker)
    {
        Incarnation process = InterceptedRun.Current.Process.Incarnation;
        return worker.Settings is { } settings && settings.Process == process ? settings : new(process);
    }

    private static bool Adjust(bool result)
    {
        Pool.Adjust();
        return result;
    }
}
