// Everyday code reaches the thread pool without asking for it: ConfigureAwait(false), Task.WhenAny and SemaphoreSlim all do. The runtime
// announces each work item just before it queues it (EscapeListener). At the next announcement, or at the end of the step, the item is
// either in the thread's local queue, and becomes a step of the task that owns it, or it has gone to the real pool, which fails the run.

using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Runs the work items of the thread pool as steps of the scheduler, and reports those that it cannot catch.</summary>
internal sealed class PoolWork(World world, TaskTracker tasks, LocalPoolQueue queue) : IDisposable
{
    private Announcement? _announced;

    /// <summary>Notes that the running code is about to queue a work item.</summary>
    /// <param name="hash">The hash code of the item, which is all that the runtime reveals.</param>
    public void Announce(int hash)
    {
        Settle();

        // Source lines are slow to read, and rarely needed. The waiter is looked up now, before a real thread can resume it.
        StackFrame[] stack = new StackTrace().GetFrames();
        AwaitingCall? waiter = !OutsideCall.IsQueuedByLibrary(stack) ? null
            : AwaitingCall.In(tasks.All()).FirstOrDefault(call => HasHash(call.Awaited, hash) || HasHash(call.Task, hash));
        DetachedContinuation? detached =
            waiter?.Awaited is IThreadPoolWorkItem operation && HasHash(operation, hash) ? DetachedContinuation.TakeFrom(operation) : null;
        _announced = detached is null
            ? new Announcement(hash, stack) { UsersAwait = waiter?.FindUsersAwait(tasks.All()) }
            : new Announcement(hash, stack) { Detached = (detached, waiter!.Task) };
        world.Scheduler.HasPoolWork = true;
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
        if (announced.Detached is var (continuation, resumed))
        {
            Schedule(continuation, resumed);
        }
        else if (item is not null && !IsFileAccess(item))
        {
            Schedule(item, TaskInternals.TaskResumedBy(item));
        }
        else if (item is not null || !(WasCancelled(announced) || IsHousekeeping(announced)))
        {
            world.ReportOutsideWork(announced.UsersAwait ?? OutsideCall.In(announced.Stack), isPool: true);
        }
    }

    public void Dispose() => queue.Dispose();

    // .NET implements asynchronous calls on real files by work items of the file's handle.
    private static bool IsFileAccess(object item) => item.GetType().DeclaringType == typeof(Microsoft.Win32.SafeHandles.SafeFileHandle);

    // When a wait for a channel is cancelled, the channel removes it from its list on the real pool. That runs no code of the user.
    private static bool IsHousekeeping(Announcement announced) =>
        announced.UsersAwait is null && OutsideCall.IsQueuedByCancelledChannel(announced.Stack);

    private static bool HasHash(object? value, int hash) => value is not null && RuntimeHelpers.GetHashCode(value) == hash;

    // A task that is cancelled before it has begun takes itself out of the queue.
    private bool WasCancelled(Announcement announced) => tasks.All().Any(task => task.IsCanceled && HasHash(task, announced.Hash));

    private void Schedule(object item, Task? resumed)
    {
        // A combinator belongs to whichever tasks await it, so it must complete even if the process that has triggered it ends.
        if (TaskInternals.CompletesCombinator(item))
        {
            world.Scheduler.Schedule(new UnownedItem(item), 0);
            return;
        }

        if (resumed is not null && tasks.IsOfEndedProcess(resumed))
        {
            return;
        }

        SynchronizationContext? owner = resumed is null ? null : tasks.OwnerOf(resumed);
        owner ??= world.Scheduler.Current ?? (SynchronizationContext.Current as EventContext)?.Process?.TimerTask;
        if (owner is null)
        {
            world.Scheduler.Schedule(new UnownedItem(item), 0);
        }
        else
        {
            owner.Post(static state => LocalPoolQueue.Execute(state!), item);
        }
    }

    private sealed record Announcement(int Hash, StackFrame[] Stack)
    {
        public OutsideCall? UsersAwait { get; init; }

        public (DetachedContinuation Continuation, Task Resumed)? Detached { get; init; }
    }

    private sealed class UnownedItem(object item) : ScheduledEvent
    {
        protected internal override void Fire() => LocalPoolQueue.Execute(item);
    }
}
