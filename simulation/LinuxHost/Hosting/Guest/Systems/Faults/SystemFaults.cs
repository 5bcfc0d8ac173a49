using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Guest.Systems.Faults;

/// <summary>Connects faults to the supervision of a system, and adds the effects that only hosted programs have.</summary>
internal sealed class SystemFaults(World world, TimeProvider clock, SystemMachines machines, SystemCallFaults calls)
    : FaultPlayer(world, clock)
{
    public CallInjector Calls => field ??= new(this);

    /// <summary>Adds a <see cref="HostedStep"/> or a <see cref="HostedFault"/> to the counts and the event log.</summary>
    public static void Report(object source, MachineFaultKind kind, Machine machine)
    {
        machine.World.CountFault(FaultKinds.NameOf(kind));
        machine.World.Trace.Emit(TraceKind.Fault, machine, (long)kind, text: machine.World.Trace.IsRecording ? Describe() : null);

        string Describe() => source is HostedStep step ? StepText.Of(step) : $"{source}";
    }

    /// <summary>
    /// Signals a program to stop, and kills it after its stop timeout, because other faults may block a correct program. If the faults
    /// have ended by then, it must instead stop within another minute.
    /// </summary>
    public async Task StopOrKillAsync(Machine machine)
    {
        TimeSpan timeout = machines.ServiceOf(machine).StopTimeout;
        bool isServer = machines.ReplicaOf(machine).Server is not null;
        if (!machines.System.Rules.HasContainers && !isServer)
        {
            await SystemMachines.StopProcessAsync(machine, timeout);
            return;
        }

        Incarnation? process = machine.Process;
        await using ITimer timer = Clock.CreateTimer(_ => Kill(), null, timeout, Timeout.InfiniteTimeSpan);
        await SystemMachines.StopProcessAsync(machine, timeout + TimeSpan.FromMinutes(1));

        void Kill()
        {
            // Redis cancels its shutdown if it cannot save its data.
            if (process is { IsAlive: true } && (machines.Phase < RunPhase.Healing || isServer))
            {
                machine.World.CountFault("kill-after-stop");
                machine.Crash();
            }
        }
    }

    /// <summary>Ends the faults of scripts whose kind and machine match.</summary>
    public void HealScripted(Func<MachineFaultKind, Machine, bool> matches) =>
        Heal((fault, machine) => fault.Source is HostedStep && matches(fault.Kind, machine));

    protected override Action Begin(Fault fault, Machine machine)
    {
        if (FaultKinds.IsOfCall(fault.Kind))
        {
            // Its event follows when it has an effect on its call.
            if (fault.Source is not null)
            {
                World.CountFault(FaultKinds.NameOf(fault.Kind));
            }

            return Calls.Begin(fault, machine);
        }

        if (fault.Source is { } source)
        {
            Report(source, fault.Kind, machine);
        }

        if (fault.Kind == Wipe)
        {
            machine.PowerLoss();
        }

        return fault.Kind switch
        {
            StartTwice when !machine.IsOn => FaultEffects.Nothing,

            // Damage to the files shows only when the first process reads them again.
            StartTwice => (Action)machines.StartCopy(machine).Crash + machine.Crash + (() => machines.Recover(machine)),
            ResetConnections => Effects.ResetRemoteConnections(machine),
            _ when fault.Kind is DnsFailure or DnsStall || FaultKinds.IsOfSystemCall(fault.Kind) => calls.Begin(fault.Kind, machine),
            _ => base.Begin(fault, machine),
        };
    }

    protected override Action HoldOff(Fault fault, Machine machine)
    {
        Replica replica = machines.ReplicaOf(machine);
        replica.ShouldRun |= !machines.System.Rules.HasContainers && replica.Exit is not null;

        // A script that ends its own service without a duration leaves it off.
        replica.ShouldRun &= !(replica.Service.StartsOnDemand && fault.Duration is null && FaultKinds.KeepsOff(fault.Kind));
        return machines.HoldOff(machine);
    }

    protected override async Task StopAsync(Machine machine)
    {
        await StopOrKillAsync(machine);

        // The fault may have been healed while the program was stopping.
        machines.Recover(machine);
    }
}
