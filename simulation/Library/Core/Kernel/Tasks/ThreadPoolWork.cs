// Everyday code reaches the thread pool without asking for it: ConfigureAwait(false), Task.WhenAny and SemaphoreSlim all do. The runtime
// announces each work item just before it queues it (EscapeListener). At the next announcement, or at the end of the step, the item is
// either in the thread's local queue, and becomes a step of the task that owns it, or it has gone to the real pool, which fails the run.
// Channels always use the real pool, so their continuations are detached at the announcement.

using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Runs the work items of the thread pool as steps of the scheduler, and reports those that it cannot catch.</summary>
internal sealed class ThreadPoolWork(World world, TaskTracker tasks, LocalPoolQueue queue) : IDisposable
{
    private readonly PoolSteps _steps = new(world, tasks);
    private Announcement? _announced;

    /// <summary>Notes that the running code is about to queue a work item.</summary>
    /// <param name="hash">The hash code of the item, which is all that the runtime reveals.</param>
    public void Announce(int hash)
    {
        Settle();
        world.Scheduler.HasPoolWork = true;

        // Source lines are slow to read, and rarely needed.
        _announced = new Announcement(hash, new QueuingStack(new StackTrace().GetFrames()));
        if (_announced.Stack.IsOfTasks)
        {
            return;
        }

        // The waiter is looked up now, before a real thread can resume it.
        AwaitingCall? waiter = FindWaiter(tasks.All(), hash)
            ?? (_announced.Stack.CompletesChannelOperation ? FindWaiter(HeldTasks.In(tasks.All()), hash) : null);
        if (waiter?.Awaited is IThreadPoolWorkItem operation && DetachedContinuation.TakeFrom(operation) is { } detached)
        {
            _announced = _announced with { Detached = (detached, waiter.Task) };
        }
        else if (!_announced.Stack.IsOfCancellation)
        {
            waiter ??= AwaitingCall.In(tasks.All()).FirstOrDefault(call => HasHash(call.Task, hash));
            _announced = _announced with { UsersAwait = waiter?.FindUsersAwait(tasks.All()) };
        }
    }

    /// <summary>Schedules the announced item, or reports its escape.</summary>
    public void Settle()
    {
        if (_announced is not { } announced)
        {
            return;
        }

        _announced = null;
        object? item = queue.Take();
        bool isHarmless = item is null && announced.Detached is null && (IsHousekeeping(announced) || WasCancelled(announced));
        if (announced.Detached is var (continuation, resumed))
        {
            _steps.Schedule(continuation, resumed);
        }
        else if (item is not null && !IsFileAccess(item))
        {
            _steps.Schedule(item, TaskInternals.TaskResumedBy(item));
        }
        else if (!isHarmless)
        {
            world.ReportOutsideWork(announced.UsersAwait ?? OutsideCall.In(announced.Stack.Frames), isPool: true);
        }
    }

    public void Dispose() => queue.Dispose();

    // Hash codes have only 26 bits, so operations that cannot be the item are left out first.
    private static AwaitingCall? FindWaiter(IEnumerable<Task> among, int hash) => AwaitingCall.In(among).FirstOrDefault(
        call => call.Awaited is IThreadPoolWorkItem operation && !DetachedContinuation.IsPending(operation) && HasHash(operation, hash));

    // .NET implements asynchronous calls on real files by work items of the file's handle.
    private static bool IsFileAccess(object item) => item.GetType().DeclaringType == typeof(Microsoft.Win32.SafeHandles.SafeFileHandle);

    // After a channel has completed a cancelled operation, it removes that from its list on the real pool, which runs no code of the user.
    private static bool IsHousekeeping(Announcement announced) =>
        announced.Stack is { IsOfCancellation: true, CompletesChannelOperation: false };

    private static bool HasHash(object value, int hash) => RuntimeHelpers.GetHashCode(value) == hash;

    // A task that is cancelled before it has begun takes itself out of the queue.
    private bool WasCancelled(Announcement announced) => tasks.All().Any(task => task.IsCanceled && HasHash(task, announced.Hash));

    private sealed record Announcement(int Hash, QueuingStack Stack)
    {
        public OutsideCall? UsersAwait { get; init; }

        public (DetachedContinuation Continuation, Task Resumed)? Detached { get; init; }
    }
}
