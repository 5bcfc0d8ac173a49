using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Services;

/// <summary>Injects planned faults. Restarts are left to the <see cref="Supervisor"/>.</summary>
/// <param name="world">Of the run.</param>
/// <param name="clock">One that no fault touches.</param>
/// <param name="services">Their machines.</param>
/// <param name="starter">Starts their commands.</param>
/// <param name="calls">Of the run.</param>
internal sealed class ServiceFaultPlayer(
    World world, TimeProvider clock, List<Machine> services, ServiceMachines starter, SystemCallFaults calls)
{
    // Long enough for a stop that other faults delay.
    private static readonly TimeSpan StopLimit = TimeSpan.FromMinutes(2);

    private readonly MachineFaultPlayer _machines = new(world, clock, StopLimit, boot: static _ => { });

    public async Task PlayAsync(ServiceFault fault, CancellationToken cancellationToken)
    {
        await clock.DelayAsync(fault.At, cancellationToken);
        Machine machine = services[fault.Service];
        await (fault.Kind switch
        {
            ServiceFaultKind.Crash => OfMachineAsync(MachineFaultKind.Crash),
            ServiceFaultKind.PowerLoss => OfMachineAsync(MachineFaultKind.PowerLoss),
            ServiceFaultKind.Stop => OfMachineAsync(MachineFaultKind.Stop),
            ServiceFaultKind.Pause => OfMachineAsync(MachineFaultKind.Pause),
            ServiceFaultKind.CutOff => OfMachineAsync(MachineFaultKind.CutOff),
            ServiceFaultKind.Partition => OfMachineAsync(MachineFaultKind.Partition),
            ServiceFaultKind.DiskFull => OfDiskAsync(() => machine.Disk.FillFor(fault.Duration)),
            ServiceFaultKind.DiskStall => OfDiskAsync(() => machine.Disk.StallFor(fault.Duration)),
            ServiceFaultKind.ReadError => OfDiskAsync(() => machine.Disk.FailFromNowOn(DiskFaultKind.ReadError)),
            ServiceFaultKind.WriteError => OfDiskAsync(() => machine.Disk.FailNext(DiskFaultKind.WriteError)),
            ServiceFaultKind.FailedFlush => OfDiskAsync(() => machine.Disk.FailNext(DiskFaultKind.FailedFlush)),
            ServiceFaultKind.StatError => OfCallsAsync(SystemCallFault.StatError),
            ServiceFaultKind.DnsFailure => OfCallsAsync(SystemCallFault.DnsFailure),
            ServiceFaultKind.DnsStall => OfCallsAsync(SystemCallFault.DnsStall),
            ServiceFaultKind.DeadAddress => OfCallsAsync(SystemCallFault.DeadAddress),
            ServiceFaultKind.StorageOutage => LoseStorageAsync(fault.Duration, cancellationToken),
            ServiceFaultKind.SecondStart => StartAgainAsync(fault, cancellationToken),
            _ => throw new ArgumentOutOfRangeException(nameof(fault), fault.Kind, "not a fault"),
        });

        Task OfMachineAsync(MachineFaultKind kind) =>
            _machines.PlayAsync(kind, machine, services[(fault.Service + 1) % services.Count], fault.Duration, cancellationToken);

        Task OfDiskAsync(Action begin) => ForAsync(begin, machine.Disk.Heal);

        Task OfCallsAsync(SystemCallFault kind) => ForAsync(() => calls.Inject(machine, kind), () => calls.Heal(machine));

        Task ForAsync(Action begin, Action end) => fault.Duration == TimeSpan.Zero ? Task.CompletedTask
            : TemporaryFault.RunAsync(clock, begin, end, fault.Duration, cancellationToken);
    }

    private async Task LoseStorageAsync(TimeSpan duration, CancellationToken cancellationToken)
    {
        world.CountFault("storage-outage");
        services.ForEach(static machine => machine.Disk.FailFromNowOn(DiskFaultKind.FailedFlush));
        await clock.DelayAsync(duration, cancellationToken);
        foreach (Machine machine in services)
        {
            machine.PowerLoss();
            machine.Disk.Heal();
        }
    }

    private async Task StartAgainAsync(ServiceFault fault, CancellationToken cancellationToken)
    {
        world.CountFault("second-start");
        Machine first = services[fault.Service];
        Machine second = starter.StartCopy(first);
        await clock.DelayAsync(fault.Duration, cancellationToken);
        second.Crash();

        // Damage to its files shows only when it reads them again.
        first.Crash();
    }
}
