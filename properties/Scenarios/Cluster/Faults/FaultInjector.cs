using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Faults;

/// <summary>Starts each fault of a plan at its time or event, and restarts nodes that have aborted.</summary>
internal sealed class FaultInjector(World world, IPlatform harness, ClusterPlan plan, ClusterUnderTest cluster, TaskScope scope)
{
    private static readonly TimeSpan LateGiveUp = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan SupervisorPause = TimeSpan.FromMilliseconds(500);
    private readonly ClusterFaultPlayer _faults = new(world, harness, plan, cluster);
    private readonly DuplicateResources _duplicates = new(world);
    private MachineFaultPlayer? _clientFaults;

    /// <summary>A machine besides the nodes that sweeps interrupt too.</summary>
    public IMachineProgram? SweptClient { get; init; }

    public void Start()
    {
        ClusterFaults.All.Require([.. plan.Faults.Select(static line => line.Kind), .. plan.Triggers.Select(static line => line.Kind)]);
        NetworkFaultOptions faults = plan.Network.Faults;
        harness.Probes.Sometimes(plan.Network.PendingReadResets, ClusterProbes.PendingReadResets);
        harness.Probes.Sometimes(faults.MutePartsPerMillion > 0, ClusterProbes.MuteConnections);
        harness.Probes.Sometimes(faults.RetransmitLimitMin >= LateGiveUp, ClusterProbes.LateGiveUp);
        scope.Run("script", PlayAsync);
        scope.Run("maneuvers", new LogManeuvers(world, harness, plan, cluster, _faults).PlayAsync);
        if (plan.Damage.Count > 0)
        {
            scope.Run("damage", new FileDamage(world, harness, plan, cluster, _faults).PlayAsync);
        }

        StartTriggers();
        foreach (ClusterNode node in cluster.Nodes)
        {
            scope.Run($"supervise-{node.Machine.Name}", cancellationToken => SuperviseAsync(node, cancellationToken));
        }
    }

    private void StartTriggers()
    {
        Machine[] nodes = [.. cluster.Nodes.Select(static node => node.Machine)];
        Machine[] swept = SweptClient is null ? nodes : [.. nodes, SweptClient.Machine];
        ILookup<bool, TriggeredFault<MachineFaultKind>> bySweep =
            plan.Triggers.ToLookup(static trigger => SweptFaults.SiteOf(trigger.Event) is not null);
        new TriggeredFaults(harness.Clock, swept, scope) { SweptKinds = ClusterFaults.Swept }
            .Start([.. bySweep[true]], InjectAsync, ClusterFaults.All.KeyOf);
        new TriggeredFaults(harness.Clock, nodes, scope) { SweptKinds = [] }
            .Start([.. bySweep[false]], InjectAsync, ClusterFaults.All.KeyOf);
    }

    private MachineFaultPlayer PlayerOf(Machine machine)
    {
        if (SweptClient is not { } client || machine != client.Machine)
        {
            return _faults;
        }

        _clientFaults ??= new MachineFaultPlayer(
            world, harness.Clock, () => [machine, .. cluster.Nodes.Select(static node => node.Machine)], plan.StopLimit,
            _ => client.Boot());
        return _clientFaults;
    }

    private async Task PlayAsync(CancellationToken cancellationToken)
    {
        TimeSpan start = world.Now;
        int line = 0;
        foreach (PlannedFault fault in plan.Faults)
        {
            await harness.Clock.DelayAsync(start + fault.At - world.Now, cancellationToken);
            scope.Run($"fault-{++line}", token => InjectAsync(fault, cluster.Resolve(fault).Machine, token));
            if (plan is { KeepsLeader: true, Changes: [], Priorities: 0, ChancePoints: false, Limits: null, Sizes: null })
            {
                TimeSpan tolerated = cluster.Resolve(fault).ToleratedPartOf(fault.Duration);
                scope.Run($"leader-{line}", token => new StableLeader(world, harness.Clock, cluster).WatchAsync(tolerated, token));
            }
        }
    }

    private async Task SuperviseAsync(ClusterNode node, CancellationToken cancellationToken)
    {
        while (await harness.Clock.TryDelayAsync(SupervisorPause, cancellationToken))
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

    private Task InjectAsync(TriggeredFault<MachineFaultKind> fault, Machine machine, CancellationToken cancellationToken)
    {
        int amount = fault.Argument % 2 == 0 ? fault.Argument : -fault.Argument;
        MachineFaultPlayer player = PlayerOf(machine);
        Fault translated = player.Translate(fault.Kind, machine, fault.Duration, amount, MachineAt(fault.Argument / 2));
        return player.PlayAsync(translated with { Task = fault.Task }, cancellationToken);
    }

    private Task InjectAsync(PlannedFault fault, Machine machine, CancellationToken cancellationToken)
    {
        if (machine.World.OmitsFaults)
        {
            return Task.CompletedTask;
        }

        ClusterFaults.All.Report(machine, fault.Kind, fault.Duration, fault);
        return _faults.PlayAsync(
            _faults.Translate(fault.Kind, machine, fault.Duration, fault.Amount, MachineAt(fault.Ordinal)), cancellationToken);
    }

    private Machine MachineAt(int ordinal) => cluster.Nodes[ordinal % cluster.Nodes.Count].Machine;
}
