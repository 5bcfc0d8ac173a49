using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Maneuvers;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Faults;

/// <summary>Starts each fault of a plan at its time or event, and restarts nodes that have aborted.</summary>
internal sealed class FaultInjector(ClusterRun run, TaskScope scope)
{
    private static readonly TimeSpan LateGiveUp = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan SupervisorPause = TimeSpan.FromMilliseconds(500);
    private readonly DuplicateResources _duplicates = new(run.Cluster.World, run.Cluster);

    private ClusterPlan Plan => run.Plan;

    private ClusterUnderTest Cluster => run.Cluster;

    private World World => Cluster.World;

    public void Start()
    {
        NetworkFaultOptions faults = Plan.Network.Faults;
        run.Platform.Probes.Sometimes(Plan.Network.PendingReadResets, ClusterProbes.PendingReadResets);
        run.Platform.Probes.Sometimes(faults.MutePartsPerMillion > 0, ClusterProbes.MuteConnections);
        run.Platform.Probes.Sometimes(faults.RetransmitLimitMin >= LateGiveUp, ClusterProbes.LateGiveUp);
        StartFaults();
        foreach (ClusterNode node in Cluster.Nodes)
        {
            scope.Run($"supervise-{node.Machine.Name}", cancellationToken => SuperviseAsync(node, cancellationToken));
        }

        if (run.Programs.Machines.Any())
        {
            scope.Run("supervise-workloads", SuperviseProgramsAsync);
        }
    }

    private static bool IsSwept(TriggeredFault<MachineFaultKind> trigger) => SweptFaults.SiteOf(trigger.Event) is not null;

    /// <summary>Triggers watch the machines of the workloads too, if those tolerate their faults.</summary>
    private void StartFaults()
    {
        bool hasPrograms = run.Programs.Machines.Any();
        ILookup<bool, PlannedFault> isOfAny = Plan.Faults.ToLookup(static line => line.Target == FaultTarget.AnyMachine);
        ILookup<bool, TriggeredFault<MachineFaultKind>> watchesAll = Plan.Triggers.Where(static one => !IsSwept(one))
            .ToLookup(one => hasPrograms && ClusterFaults.OfAnyMachine.Kinds.Contains(one.Kind));
        ClusterFaults.OfAnyMachine.Require(isOfAny[true].Select(static line => line.Kind));
        ClusterFaults.OfMembers.Require(
            [.. isOfAny[false].Select(static line => line.Kind), .. Plan.Triggers.Except(watchesAll[true]).Select(static one => one.Kind)]);
        scope.Run("script", token => PlayAsync(isOfAny[false], token));
        scope.Run("maneuvers", new LogManeuvers(World, run.Platform, Plan, Cluster, run.Player).PlayAsync);
        MachineFault[] script =
            [.. isOfAny[true].Select(static one => new MachineFault(one.At, one.Kind, one.Ordinal, one.Amount, one.Duration))];
        new MachineFaults(World, run.Platform, script, Plan.StopLimit, run, scope)
        {
            Triggers = [.. watchesAll[true]], SweptKinds = [], Player = run.Player,
        }.Start();
        new TriggeredFaults(run.Platform.Clock, [.. Cluster.Nodes.Select(static node => node.Machine)], scope) { SweptKinds = [] }
            .Start([.. watchesAll[false]], InjectAsync);
        if (!Restrictions.TimedHandover.AppliesIf(Plan.TimesHandover, World))
        {
            // A cut between the members does not reach the machines of a workload.
            new TriggeredFaults(run.Platform.Clock, run.Machines, scope)
            {
                SweptKinds = hasPrograms ? [.. ClusterFaults.Swept, MachineFaultKind.CutOff] : ClusterFaults.Swept,
            }.Start([.. Plan.Triggers.Where(IsSwept)], InjectAsync);
        }
    }

    private async Task PlayAsync(IEnumerable<PlannedFault> script, CancellationToken cancellationToken)
    {
        TimeSpan start = World.Now;
        int line = 0;
        foreach (PlannedFault fault in script)
        {
            await run.Platform.Clock.DelayAsync(start + fault.At - World.Now, cancellationToken);
            scope.Run($"fault-{++line}", token => InjectAsync(fault, Cluster.Resolve(fault).Machine, token));
        }
    }

    private async Task SuperviseAsync(ClusterNode node, CancellationToken cancellationToken)
    {
        while (await run.Platform.Clock.TryDelayAsync(SupervisorPause, cancellationToken))
        {
            node.CheckMemory();
            _duplicates.Check(node.Machine);
            _duplicates.CheckAccepted(node);
            if (!node.IsHeldDown && !node.Machine.IsOn)
            {
                node.Boot();
            }
        }
    }

    private async Task SuperviseProgramsAsync(CancellationToken cancellationToken)
    {
        while (await run.Platform.Clock.TryDelayAsync(SupervisorPause, cancellationToken))
        {
            run.Programs.RestartFailed();
        }
    }

    private Task InjectAsync(TriggeredFault<MachineFaultKind> fault, Machine machine, CancellationToken cancellationToken)
    {
        int amount = fault.Argument % 2 == 0 ? fault.Argument : -fault.Argument;
        Fault translated = run.Player.Translate(fault.Kind, machine, fault.Duration, amount, MachineAt(fault.Argument / 2));
        return run.Player.PlayAsync(translated with { Task = fault.Task }, cancellationToken);
    }

    private Task InjectAsync(PlannedFault fault, Machine machine, CancellationToken cancellationToken)
    {
        if (machine.World.OmitsFaults)
        {
            return Task.CompletedTask;
        }

        ClusterFaults.OfMembers.Report(machine, fault.Kind, fault.Duration, fault);
        return run.Player.PlayAsync(
            run.Player.Translate(fault.Kind, machine, fault.Duration, fault.Amount, MachineAt(fault.Ordinal)), cancellationToken);
    }

    private Machine MachineAt(int ordinal) => Cluster.Nodes[ordinal % Cluster.Nodes.Count].Machine;
}
