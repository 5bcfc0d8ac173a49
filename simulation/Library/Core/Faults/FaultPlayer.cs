using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>
/// Injects faults, and ends each after its duration or when it is healed. A derived class stops and starts the programs, and may add
/// effects that need them.
/// </summary>
/// <param name="world">The world of the run.</param>
/// <param name="clock">A clock that no fault affects.</param>
internal abstract class FaultPlayer(World world, TimeProvider clock)
{
    private const int HangMillisecondsMax = 60_000;
    private const int PendingMillisecondsMax = 500;
    private const int StartMicrosecondsMax = 20_000;

    private readonly List<ActiveFault> _active = [];

    protected World World => world;

    protected TimeProvider Clock => clock;

    protected FaultEffects Effects { get; } = new(world);

    /// <summary>
    /// Returns when the fault has ended, or when it has begun if it is detached or has no duration. After a cancellation, machines stay off
    /// and groups stay apart until the caller heals them.
    /// </summary>
    public virtual Task PlayAsync(Fault fault, CancellationToken cancellationToken) => fault.Kind switch
    {
        _ when world.OmitsFaults => Task.CompletedTask,
        StopOnHungDisk => StopOnHungDiskAsync(fault, cancellationToken),
        StopWhileStarting => StopWhileStartingAsync(fault, cancellationToken),
        _ => InjectAsync(fault, cancellationToken),
    };

    /// <summary>Begins a fault within the current step, and returns the action that ends it. Healing ends it too.</summary>
    public Action Inject(Fault fault)
    {
        List<ActiveFault> begun = [.. fault.Targets.Select(machine => new ActiveFault(fault, machine, Begin(fault, machine)))];
        if (!fault.IsDetached)
        {
            _active.AddRange(begun);
        }

        return () => End(begun);
    }

    /// <summary>Returns false if the wait was cancelled.</summary>
    public Task<bool> WaitAsync(TimeSpan time, CancellationToken cancellationToken) => clock.TryDelayAsync(time, cancellationToken);

    /// <summary>Ends the matching faults on the matching machines.</summary>
    public void Heal(Func<Fault, Machine, bool> matches) => End(_active.FindAll(active => matches(active.Fault, active.Machine)));

    /// <summary>Begins a fault on one of its targets, and returns the action that ends it there.</summary>
    protected virtual Action Begin(Fault fault, Machine machine)
    {
        if (fault.Kind == Rollback)
        {
            FolderCopy copy = machine.Disk.Copy();
            return machine.Crash + (Action)(() => machine.Disk.Restore(copy)) + (() => HoldOff(fault, machine)());
        }

        if (!FaultKinds.KeepsOff(fault.Kind))
        {
            Action end = Effects.Begin(fault, machine);
            return fault.Kind == StorageOutage ? machine.PowerLoss + end + (() => HoldOff(fault, machine)()) : end;
        }

        Action release = HoldOff(fault, machine);
        switch (fault.Kind)
        {
            case Crash:
                machine.Crash();
                break;
            case PowerLoss or PowerLossOfAll:
                machine.PowerLoss();
                break;
            case Wipe:
                machine.Crash();
                machine.Wipe();
                break;
        }

        return release;
    }

    /// <summary>Prevents starts of a machine, and returns the action that lets it start again.</summary>
    protected abstract Action HoldOff(Fault fault, Machine machine);

    /// <summary>Stops the program of a machine gracefully.</summary>
    protected abstract Task StopAsync(Machine machine);

    private async Task InjectAsync(Fault fault, CancellationToken cancellationToken)
    {
        Action end = Inject(fault);
        if (fault.IsDetached)
        {
            return;
        }

        if (fault.Kind == Stop)
        {
            await Join.AllAsync([.. fault.Targets.Select(StopAsync)]);
        }

        if (fault.Duration is not { } duration)
        {
            return;
        }

        bool hasElapsed = await WaitAsync(duration, cancellationToken);
        if (hasElapsed || !(FaultKinds.EndsProcess(fault.Kind) || fault.Kind is Split or CutFromPeers))
        {
            end();
        }

        if (!hasElapsed)
        {
            throw new OperationCanceledException(cancellationToken);
        }
    }

    private void End(List<ActiveFault> faults) => faults.FindAll(_active.Remove).ForEach(static fault => fault.End());

    private async Task StopOnHungDiskAsync(Fault fault, CancellationToken cancellationToken)
    {
        var hang = TimeSpan.FromMilliseconds(1 + Math.Abs(fault.Amount % HangMillisecondsMax));
        await InjectAsync(fault with { Kind = DiskStall, Duration = hang, IsDetached = true }, cancellationToken);
        await clock.DelayAsync(TimeSpan.FromMilliseconds(Math.Abs(fault.Amount % PendingMillisecondsMax)), cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        await PlayAsync(fault with { Kind = Stop }, cancellationToken);
    }

    private async Task StopWhileStartingAsync(Fault fault, CancellationToken cancellationToken)
    {
        await InjectAsync(fault with { Kind = Crash, Duration = TimeSpan.Zero }, CancellationToken.None);
        await clock.DelayAsync(TimeSpan.FromMicroseconds(1 + Math.Abs(fault.Amount % StartMicrosecondsMax)), cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        await InjectAsync(fault with { Kind = Stop }, cancellationToken);
    }

    private sealed record ActiveFault(Fault Fault, Machine Machine, Action End);
}
