using SimGraph.Hosting.Linux.Faults;
using SimGraph.Hosting.Systems;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Faults;

/// <summary>Injects the faults of a system's steps, and ends each after its duration or when it is healed.</summary>
internal sealed class SystemFaults(HostedSystem system, World world, TimeProvider clock, SystemMachines machines, SystemCallFaults calls)
{
    private readonly FaultEffects _effects = new(world, calls);
    private readonly List<ActiveFault> _active = [];

    /// <summary>Adds a fault to the counts and the event log.</summary>
    public static void Report(HostedStep step, MachineFaultKind kind, Machine machine)
    {
        machine.World.CountFault(FaultKinds.NameOf(kind));
        machine.World.Trace.Emit(TraceKind.Fault, machine, (long)kind, text: machine.World.Trace.IsRecording ? StepText.Of(step) : null);
    }

    /// <summary>
    /// Signals a program to stop, and kills it after its stop timeout, because other faults may block a correct program. If the faults
    /// have ended by then, it must instead stop within another minute.
    /// </summary>
    public async Task StopOrKillAsync(Machine machine)
    {
        TimeSpan timeout = machines.ServiceOf(machine).StopTimeout;
        bool isServer = machines.ReplicaOf(machine).Server is not null;
        if (!system.Rules.HasContainers && !isServer)
        {
            await SystemMachines.StopProcessAsync(machine, timeout);
            return;
        }

        Incarnation? process = machine.Process;
        await using ITimer timer = clock.CreateTimer(_ => Kill(), null, timeout, Timeout.InfiniteTimeSpan);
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

    /// <summary>Returns when the fault has ended, or when it has begun if it has no duration.</summary>
    /// <param name="step">A step with a fault.</param>
    /// <param name="targets">The affected machines.</param>
    /// <param name="isScripted">Whether a script's healing may end the fault.</param>
    /// <param name="cancellationToken">Ends the wait. The caller then heals the fault.</param>
    public async Task InjectAsync(HostedStep step, IReadOnlyList<Machine> targets, bool isScripted, CancellationToken cancellationToken)
    {
        MachineFaultKind kind = step.Fault!.Value;
        List<ActiveFault> begun = [];
        foreach (Machine machine in targets)
        {
            Report(step, kind, machine);
            Action end = FaultKinds.EndsProcess(kind) ? BeginOutage(step, kind, machine)
                : FaultKinds.HasOtherSide(kind) || kind == CutFromPeers
                    ? _effects.BeginLinks(kind, machine, OthersOf(step, targets), step.Amount)
                : _effects.Begin(kind, machine, step.Amount);
            begun.Add(new ActiveFault(kind, machine, isScripted, end));
        }

        _active.AddRange(begun);
        if (kind == Stop)
        {
            await Task.WhenAll(targets.Select(StopAsync));
        }

        if (step.Duration is { } duration)
        {
            await clock.DelayAsync(duration, cancellationToken);
            End(begun.Contains);
        }
    }

    /// <summary>Ends the scripted faults whose kind and machine match.</summary>
    public void HealScripted(Func<MachineFaultKind, Machine, bool> matches) =>
        End(fault => fault.IsScripted && matches(fault.Kind, fault.Machine));

    public void HealAll() => End(static _ => true);

    private void End(Predicate<ActiveFault> matches)
    {
        List<ActiveFault> ended = _active.FindAll(matches);
        _active.RemoveAll(matches);
        ended.ForEach(static fault => fault.End());
    }

    private IEnumerable<Machine> OthersOf(HostedStep step, IReadOnlyList<Machine> targets) =>
        step.Others.Count > 0 ? step.Others.SelectMany(machines.Of).Distinct()
        : machines.All.Except(targets).Where(other => machines.ServiceOf(other).Name is var name && name != system.Check
            && (step.Fault != CutFromPeers || name != system.Workload));

    private Action BeginOutage(HostedStep step, MachineFaultKind kind, Machine machine)
    {
        switch (kind)
        {
            case StorageOutage:
                return (Action)machine.PowerLoss + _effects.Begin(kind, machine, amount: 0) + (() => machines.Recover(machine));
            case StartTwice when machine.IsOn:
                // Damage to the files shows only when the first process reads them again.
                return (Action)machines.StartCopy(machine).Crash + machine.Crash + (() => machines.Recover(machine));
            case StartTwice:
                return static () => { };
            case Crash:
                machine.Crash();
                break;
            case PowerLoss or PowerLossOfAll:
                machine.PowerLoss();
                break;
            case Wipe:
                machine.PowerLoss();
                machine.Wipe();
                break;
        }

        Replica replica = machines.ReplicaOf(machine);
        replica.ShouldRun |= !system.Rules.HasContainers && replica.Exit is not null;
        replica.ShouldRun &= step.Duration is not null || !replica.Service.StartsOnDemand;
        return machines.HoldOff(machine);
    }

    private async Task StopAsync(Machine machine)
    {
        await StopOrKillAsync(machine);

        // The fault may have been healed while the program was stopping.
        machines.Recover(machine);
    }

    private sealed record ActiveFault(MachineFaultKind Kind, Machine Machine, bool IsScripted, Action End);
}
