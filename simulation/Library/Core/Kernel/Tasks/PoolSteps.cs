namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Turns the work items of the thread pool into steps of the simulated tasks that own them.</summary>
internal sealed class PoolSteps(World world, TaskTracker tasks)
{
    /// <summary>Runs a work item. The real pool resets the ExecutionContext after each item, so items do not restore it.</summary>
    public static void Execute(object item) =>
        ExecutionContext.Run(ExecutionContext.Capture()!, static state => LocalPoolQueue.Execute(state!), item);

    /// <summary>Makes a work item a step, without the limits of a pool.</summary>
    public void Schedule(object item, Task? resumed)
    {
        if (Assign(item, resumed) is { } owner)
        {
            owner.Incarnation.QueuedWork++;
            owner.Post(Run, item);
        }
    }

    /// <summary>Returns the task of which a work item must become a step; null if the item is dropped, or runs as an event.</summary>
    /// <param name="item">The work item.</param>
    /// <param name="resumed">The task whose code it executes; null if that is unknown.</param>
    public SimulatedTask? Assign(object item, Task? resumed)
    {
        if (resumed is not null && tasks.IsOfEndedProcess(resumed))
        {
            return null;
        }

        // A combinator or an adapter belongs to whichever tasks await it, so it completes even if the process that has triggered it ends.
        bool isShared = TaskInternals.CompletesCombinator(item) || (resumed is not null && TaskInternals.SourceOf(resumed) is not null);
        SimulatedTask? owner = isShared ? null
            : (resumed is null ? null : tasks.OwnerOf(resumed)) ?? world.Scheduler.Current ?? world.RunningProcess?.EnsureTimerTask();
        if (owner is null)
        {
            Incarnation? process = (resumed is null ? null : tasks.OwnerOf(resumed)?.Incarnation) ?? world.RunningProcess;
            _ = new Alarm(world, TimeSpan.Zero, () => ExecuteShared(item, process));
            return null;
        }

        if (item is Task { Status: TaskStatus.WaitingToRun } started)
        {
            owner.MayBeOutlived = true;
            owner.Incarnation.Services.NoteStart(started);
        }

        // Like Task.Run, ThreadPool.QueueUserWorkItem starts work that belongs to the process.
        owner.MayBeOutlived |= resumed is null && world.IsIntercepted;
        return owner;
    }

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
        Execute(item!);
    }
}
