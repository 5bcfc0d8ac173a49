using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Injects machine and link faults.</summary>
/// <param name="world">The run's world.</param>
/// <param name="clock">A clock that faults do not affect.</param>
/// <param name="stopLimit">How long a graceful stop may take.</param>
/// <param name="boot">Boots a machine that a fault has turned off.</param>
internal sealed class MachineFaultPlayer(World world, TimeProvider clock, TimeSpan stopLimit, Action<Machine> boot)
{
    private const long SlowBytesPerSecond = 2_000;

    /// <summary>Injects a fault and waits for it to end. A machine that is off at cancellation stays off.</summary>
    /// <param name="kind">The kind of fault.</param>
    /// <param name="machine">The target machine, which must be on.</param>
    /// <param name="other">The other end of a link.</param>
    /// <param name="duration">How long the fault lasts.</param>
    /// <param name="cancellationToken">Ends the fault immediately.</param>
    public async Task PlayAsync(
        MachineFaultKind kind, Machine machine, Machine other, TimeSpan duration, CancellationToken cancellationToken)
    {
        switch (kind)
        {
            case MachineFaultKind.Pause:
                world.CountFault("pause");
                await ForAsync(machine.Pause, machine.Resume);
                break;
            case MachineFaultKind.CutOff:
                await ForAsync(() => world.Network.CutAll(machine), () => world.Network.Reconnect(machine));
                break;
            case MachineFaultKind.Partition when machine != other:
                await ForAsync(() => world.Network.Partition(machine, other), () => world.Network.Heal(machine, other));
                break;
            case MachineFaultKind.Slow when machine != other:
                world.Network.Slow(machine, other, SlowBytesPerSecond, duration);
                break;
            case MachineFaultKind.Partition or MachineFaultKind.Slow:
                break;
            case MachineFaultKind.FailedDiskCall:
                machine.Disk.FailLatestCall();
                break;
            case MachineFaultKind.SlowDiskCall:
                machine.Disk.DelayLatestCall(duration);
                break;
            case MachineFaultKind.ResetConnections:
                world.Network.ResetConnections(machine);
                break;
            default:
                await EndAsync(kind, machine);
                await clock.DelayAsync(duration, cancellationToken);
                boot(machine);
                break;
        }

        Task ForAsync(Action begin, Action end) => TemporaryFault.RunAsync(clock, begin, end, duration, cancellationToken);
    }

    private async Task EndAsync(MachineFaultKind kind, Machine machine)
    {
        switch (kind)
        {
            case MachineFaultKind.Crash:
                world.CountFault("crash");
                machine.Crash();
                break;
            case MachineFaultKind.PowerLoss:
                world.CountFault("power-loss");
                machine.PowerLoss();
                break;
            case MachineFaultKind.Wipe:
                world.CountFault("wipe");
                machine.Crash();
                machine.Wipe();
                break;
            case MachineFaultKind.Stop:
                world.CountFault("stop");
                await machine.StopAsync(stopLimit);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(kind), kind, "not a fault");
        }
    }
}
