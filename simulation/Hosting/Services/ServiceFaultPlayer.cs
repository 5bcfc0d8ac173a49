using SimGraph.Hosting.Faults;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Services;

/// <summary>
/// Adds faults of system calls and second processes to the library's faults. The <see cref="Supervisor"/> restarts services.
/// </summary>
internal sealed class ServiceFaultPlayer(
    World world, TimeProvider clock, List<Machine> services, ServiceMachines starter, SystemCallFaults calls)
    : MachineFaultPlayer(world, clock, services, StopTimeout, boot: static _ => { })
{
    // Long enough for a stop that other faults delay.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromMinutes(2);

    public async Task PlayAsync(ServiceFault line, CancellationToken cancellationToken)
    {
        await Clock.DelayAsync(line.At, cancellationToken);
        Machine machine = Machines[line.Service];
        var fault = new InjectedFault(line.Kind, machine, Machines[(line.Service + 1) % Machines.Count], line.Duration);
        await (line.Kind switch
        {
            // A disk fault ends after its duration, even if it has not affected any call.
            DiskFull or DiskStall or ReadError or WriteError or FailedFlush => ForAsync(() => Begin(fault), machine.Disk.Heal),
            StatError => FailCallsAsync(SystemCallFault.StatError),
            DnsFailure => FailCallsAsync(SystemCallFault.DnsFailure),
            DnsStall => FailCallsAsync(SystemCallFault.DnsStall),
            DeadAddress => FailCallsAsync(SystemCallFault.DeadAddress),
            StartTwice => StartTwiceAsync(machine, line.Duration, cancellationToken),
            _ => PlayAsync(fault, cancellationToken),
        });

        Task FailCallsAsync(SystemCallFault kind) => ForAsync(() => calls.Inject(machine, kind), () => calls.Heal(machine));

        Task ForAsync(Action begin, Action end) => line.Duration == TimeSpan.Zero ? Task.CompletedTask
            : TemporaryFault.RunAsync(Clock, begin, end, line.Duration, cancellationToken);
    }

    private async Task StartTwiceAsync(Machine first, TimeSpan duration, CancellationToken cancellationToken)
    {
        World.CountFault("second-start");
        Machine second = starter.StartCopy(first);
        await Clock.DelayAsync(duration, cancellationToken);
        second.Crash();

        // Damage to the files shows only when the first process reads them again.
        first.Crash();
    }
}
