// One task of a simulated machine, and the SynchronizationContext of everything it awaits. Every await inside its body captures this
// object, so the owner of each continuation is known by construction, and wake-ups between tasks always pass through the scheduler.
//
// The simulator must know that owner to drop a continuation after a crash, and to find work that outlives its owner. A context for each
// machine would name only the machine, and a TaskScheduler would need a Task for each yield.

using SimGraph.Runtime.Pooling;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Kernel;

/// <summary>A task on the simulator's scheduler.</summary>
internal sealed class SimulatedTask : SynchronizationContext, IStateMachinePoolOwner, IStopObserverOwner
{
    internal SimulatedTask(Incarnation incarnation, string path, ulong instance, CancellationToken stopping)
    {
        Stopping = stopping;
        Incarnation = incarnation;
        Path = path;
        Number = incarnation.World.Scheduler.NextTaskNumber();
        ScheduleKey = StableHash.Combine(StableHash.Of(path), instance);
        SetWaitNotificationRequired();
    }

    /// <summary>The scope path that the task was started with.</summary>
    public string Path { get; internal set; }

    /// <summary>The process that the task runs in.</summary>
    public Incarnation Incarnation { get; }

    internal CancellationToken Stopping { get; }

    /// <summary>The task's index in creation order: small, and the same in identical runs.</summary>
    internal int Number { get; }

    /// <summary>Whether it serves a request of ASP.NET Core.</summary>
    internal bool IsRequest { get; set; }

    internal ulong ScheduleKey { get; }

    /// <summary>Equal for tasks whose paths differ only in numbers.</summary>
    internal ulong KindKey => field != 0 ? field : field = StableHash.OfLetters(Path);

    /// <summary>A hash of the task's last action, kept while a trigger is waiting for a site.</summary>
    internal ulong LastAction { get; set; }

    /// <summary>Like <see cref="LastAction"/>, but only since triggers have begun to count sites.</summary>
    internal ulong LastCountedAction { get; set; }

    /// <summary>The .NET task of its outermost method, once that has begun to wait.</summary>
    internal Task? Body { get; set; }

    /// <summary>The number of its steps, and the times of the first and the last one, in ticks.</summary>
    internal (long Count, long FirstAt, long LastAt) Steps { get; private set; }

    internal uint ContinuationCount { get; set; }

    /// <summary>The stack of the hosted program whose system call this task executes, if events carry stacks.</summary>
    internal string? Origin { get; set; }

    /// <summary>True once the body has ended. A continuation that arrives later is orphaned work.</summary>
    internal bool HasEnded { get; set; }

    /// <summary>True if work that the task has started belongs to the process, as after <c>Task.Run</c>. It is not orphaned.</summary>
    internal bool MayBeOutlived { get; set; }

    /// <summary>Whether it may outlive every stop, with all that it starts. See <see cref="Incarnation.EnsureOwnTask"/>.</summary>
    internal bool BelongsToProcess { get; init; }

    StateMachinePool IStateMachinePoolOwner.StateMachines => Incarnation.World.Scheduler.StateMachines;

    IStopObserver? IStopObserverOwner.StopObserver => Incarnation.Machine.StopObserver;

    /// <inheritdoc/>
    public override void Post(SendOrPostCallback d, object? state) => Incarnation.World.Scheduler.Post(this, d, state);

    /// <summary>In an intercepted run, this context stands for none. So the callback runs at once, on the caller's thread.</summary>
    public override void Send(SendOrPostCallback d, object? state) => (Incarnation.World.IsIntercepted ? d
        : throw new NotSupportedException("a simulated task cannot be entered synchronously from outside"))(state);

    /// <summary>Called by the runtime in place of every wait that blocks the run's thread.</summary>
    public override int Wait(IntPtr[] waitHandles, bool waitAll, int millisecondsTimeout) =>
        BlockingWait.Run(Incarnation.World, limit => WaitHelper(waitHandles, waitAll, limit), millisecondsTimeout);

    /// <inheritdoc/>
    public override SynchronizationContext CreateCopy() => this;

    internal void CountStep(long now) => Steps = (Steps.Count + 1, Steps.Count == 0 ? now : Steps.FirstAt, now);

    /// <summary>Makes this the running task, within the current step, until the result is disposed.</summary>
    internal Interruption Enter()
    {
        Scheduler scheduler = Incarnation.World.Scheduler;
        var outer = new Interruption(scheduler, scheduler.Current, Current);
        scheduler.Current = this;
        SetSynchronizationContext(this);
        return outer;
    }

    internal readonly struct Interruption(Scheduler scheduler, SimulatedTask? task, SynchronizationContext? context) : IDisposable
    {
        public void Dispose()
        {
            scheduler.Current = task;
            SetSynchronizationContext(context);
        }
    }
}
