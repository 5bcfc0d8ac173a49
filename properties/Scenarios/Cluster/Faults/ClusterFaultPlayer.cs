using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Faults;

/// <summary>
/// Applies the library's faults to the members and to the machines of the workloads. It holds an ended node down, so that the supervisor
/// does not restart it early.
/// </summary>
internal sealed class ClusterFaultPlayer(
    World world, IPlatform harness, ClusterPlan plan, ClusterUnderTest cluster, WorkloadPrograms programs) : MachineFaultPlayer(
    world, harness.Clock, () => [.. cluster.Nodes.Select(static node => node.Machine)], plan.StopLimit,
    machine => Boot(machine, cluster, programs))
{
    public void Boot(Machine machine) => Boot(machine, cluster, programs);

    public override Fault Translate(MachineFaultKind kind, Machine machine, TimeSpan duration, int amount = 0, Machine? other = null) =>
        base.Translate(kind, machine, duration, kind == Split ? 1 + (Math.Abs(amount) % ((1 << Machines.Count) - 1)) : amount, other);

    public override Task PlayAsync(Fault fault, CancellationToken cancellationToken)
    {
        if (cluster.FindNode(fault.Targets[0]) is not { } node)
        {
            programs.Expect(fault.Kind, fault.Targets[0]);
            return base.PlayAsync(fault, cancellationToken);
        }

        node.DiskMayFail |= DiskFailures.AreCausedBy(fault.Kind);
        switch (fault.Kind)
        {
            case StopOnHungDisk when node.IsStopping:
                World.Count("cluster.hangs-during-stops");
                break;
            case DnsFailure when !plan.Network.ResolvesNames:
            case Suspend when !node.Machine.IsOn || node.Machine.IsPaused:
            case StartTwice when node.IsGone:
                return Task.CompletedTask;
            case StartTwice:
                node.StartAgain();
                return Task.CompletedTask;
            case DnsFailure:
                harness.Probes.Reachable(ClusterProbes.NamesFailed);
                fault = fault with { Kind = fault.Amount < 0 ? DnsStall : DnsFailure };
                break;
            case Suspend:
                harness.Probes.Reachable(ClusterProbes.Suspended);
                break;
            case FailingDevice:
                harness.Probes.Sometimes(node.Machine.IsOn, ClusterProbes.DeviceFailed);
                break;
        }

        return base.PlayAsync(fault, cancellationToken);
    }

    /// <summary>Stops a node for a maneuver. It stays off until <see cref="RecoverAsync"/>.</summary>
    public Task HoldAndStopAsync(Machine machine)
    {
        _ = Begin(new Fault(Stop, [machine], Duration: null), machine);
        return StopAsync(machine);
    }

    public async Task RecoverAsync(List<Machine> ended, TimeSpan delay, CancellationToken cancellationToken)
    {
        await Clock.DelayAsync(delay, cancellationToken);
        ended.ForEach(Recover);
    }

    // A maneuver needs exactly its own topology, so it overrides the cuts of other faults.
    public void CutPeerLinks(ClusterNode node) => PeersOf(node).ForEach(peer => World.Network.Partition(node.Machine, peer));

    public void HealPeerLinks(ClusterNode node) => PeersOf(node).ForEach(peer => World.Network.Heal(node.Machine, peer));

    protected override Action Begin(Fault fault, Machine machine)
    {
        if (fault is { Kind: DiskStall, Duration: { } time })
        {
            cluster.FindNode(machine)?.ExpectDiskHang(time);
        }

        return base.Begin(fault, machine);
    }

    // A node starts at the end of each outage, even during a longer one, because a node that is off exercises no code.
    protected override Action HoldOff(Fault fault, Machine machine)
    {
        if (cluster.FindNode(machine) is not { } node)
        {
            return base.HoldOff(fault, machine);
        }

        node.IsHeldDown = true;
        return () => Recover(machine);
    }

    protected override Task StopAsync(Machine machine)
    {
        // A paused process cannot stop.
        machine.Resume();
        return cluster.FindNode(machine)?.StopAsync(plan.StopLimit) ?? base.StopAsync(machine);
    }

    private static void Boot(Machine machine, ClusterUnderTest cluster, WorkloadPrograms programs)
    {
        if (cluster.FindNode(machine) is { } node)
        {
            node.Boot();
        }
        else
        {
            programs.Boot(machine);
        }
    }

    private void Recover(Machine machine)
    {
        ClusterNode node = cluster.NodeOf(machine);
        node.IsHeldDown = node.IsGone;
        BootIfOff(machine);
    }

    private List<Machine> PeersOf(ClusterNode node) => [.. Machines.Where(peer => peer != node.Machine)];
}
