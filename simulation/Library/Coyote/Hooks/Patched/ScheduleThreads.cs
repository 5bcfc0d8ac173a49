using Microsoft.Coyote.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Turns each work item of the thread pool, and each started thread, into an operation of Coyote.</summary>
internal sealed class ScheduleThreads(Schedule schedule)
{
    private readonly List<StartedThread> _started = [];

    /// <summary>The started threads that have not ended, and do not belong to the process.</summary>
    internal IEnumerable<StartedThread> Alive => _started.Where(static started => started is { HasEnded: false, BelongsToProcess: false });

    internal void Queue(object item)
    {
        // Coyote's strategies give one priority to a task and its continuations. The task of an async method is a continuation.
        bool isNewTask = item is Task task && !TaskInternals.IsOfMethod(task);
        if (isNewTask)
        {
            schedule.Tasks.Add((Task)item);
        }

        bool isForProcess = schedule.Tasks.IsForProcess;

        // The item brings its own context.
        using AsyncFlowControl flow = ExecutionContext.SuppressFlow();
        CoyoteInternals.StartOperation(schedule.Runtime, () => Execute(item, isForProcess), isContinuation: !isNewTask);
    }

    internal object? Start(ScheduleThread caller, Thread thread)
    {
        // The threads of the core library serve the whole process. Without a delegate, .NET rejects a second start.
        if (StartedThread.Of(thread) is not { } started || started.Owner == typeof(object).Assembly || Refusal.IsInSharedInitializer)
        {
            return null;
        }

        if (File.Exists(Path.Join(DotNetCode.Folder, $"{started.Owner.GetName().Name}.dll")))
        {
            return Refusal.Of($"the thread that {started.Owner.GetName().Name} starts");
        }

        _started.Add(started);
        schedule.Tasks.Watch?.Note(started.Body.Method, started, () => !started.HasEnded);
        started.Start(schedule.Runtime);
        if (!caller.IsAtomic)
        {
            SchedulingPoint.Interleave();
        }

        return ScheduleCall.Done;
    }

    internal object? Join(Thread thread, int milliseconds) =>
        milliseconds >= Timeout.Infinite && _started.Find(started => started.Thread == thread) is { } joined
            ? schedule.Waits.Until(() => joined.HasEnded, milliseconds) && thread.Join(Timeout.Infinite)
            : null;

    /// <summary>A thread outlives its operation for a moment, which <see cref="Thread.IsAlive"/> must not show.</summary>
    internal void JoinEnded() => _started.ForEach(static started => started.JoinIfEnded());

    private static void Execute(object item, bool isForProcess)
    {
        ScheduleThread thread = ScheduleThread.Current!;
        if (item is not Task)
        {
            using ScheduleThread.Scope atomic = thread.EnterScheduler();
            (thread.Work, thread.IsForProcess) = ((item, (RuntimeMembers.Read(item, "_callback") as Delegate)?.Target), isForProcess);
        }

        thread.IsOfPool = item is not Task task || !task.CreationOptions.HasFlag(TaskCreationOptions.LongRunning);
        LocalPoolQueue.Execute(item);
    }
}
