namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Turns the work items of the thread pool into steps of the simulated tasks that own them.</summary>
internal sealed class PoolSteps(World world, TaskTracker tasks)
{
    private readonly HashSet<Task> _takenBack = [];

    /// <summary>Runs a work item. The real pool resets the ExecutionContext after each item, so items do not restore it.</summary>
    public static void Execute(object item) =>
        ExecutionContext.Run(ExecutionContext.Capture()!, static state => LocalPoolQueue.Execute(state!), item);

    /// <param name="item">The work item.</param>
    /// <param name="resumed">The task whose code it executes; null if that is unknown.</param>
    public void Schedule(object item, Task? resumed)
    {
        if (resumed is not null && tasks.IsOfEndedProcess(resumed))
        {
            return;
        }

        // A combinator or an adapter belongs to whichever tasks await it, so it completes even if the process that has triggered it ends.
        bool isShared = TaskInternals.CompletesCombinator(item) || (resumed is not null && TaskInternals.SourceOf(resumed) is not null);
        SimulatedTask? owner = isShared ? null
            : (resumed is null ? null : tasks.OwnerOf(resumed)) ?? world.Scheduler.Current ?? world.RunningProcess?.EnsureTimerTask();
        if (owner is null)
        {
            Incarnation? process = (resumed is null ? null : tasks.OwnerOf(resumed)?.Incarnation) ?? world.RunningProcess;
            _ = new Alarm(world, TimeSpan.Zero, () => ExecuteShared(item, process));
            return;
        }

        if (item is Task { Status: TaskStatus.WaitingToRun } started)
        {
            owner.MayBeOutlived = true;
            owner.Incarnation.Services.NoteStart(started);
        }

        // Like Task.Run, ThreadPool.QueueUserWorkItem starts work that belongs to the process.
        owner.MayBeOutlived |= resumed is null && world.IsIntercepted;
        owner.Incarnation.QueuedWork++;
        owner.Post(Run, item);
    }

    /// <summary>Lets code that waits for a queued task run it itself, as a pool thread does. Returns false if it has begun.</summary>
    public bool TryTakeBack(Task task) => task.Status == TaskStatus.WaitingToRun && tasks.OwnerOf(task) is not null && _takenBack.Add(task);

    // The item may run a synchronous continuation, whose work needs a process.
    private static void ExecuteShared(object item, Incarnation? process)
    {
        if (process is { IsAlive: true })
        {
            SynchronizationContext.SetSynchronizationContext(process.TimerContext);
        }

        Execute(item);
    }

    private void Run(object? item)
    {
        world.RunningProcess!.QueuedWork--;
        if (item is not Task task || !_takenBack.Remove(task))
        {
            Execute(item!);
        }
    }
}
