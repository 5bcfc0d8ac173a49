using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Faults;

/// <summary>Applies the library's faults to nodes. It holds an ended node down, so that the supervisor does not restart it early.</summary>
internal sealed class ClusterFaultPlayer(World world, IPlatform harness, ClusterPlan plan, ClusterUnderTest cluster) : MachineFaultPlayer(
    world, harness.Clock, [.. cluster.Nodes.Select(static node => node.Machine)], plan.StopLimit, machine => cluster.NodeOf(machine).Boot())
{
    public override Task PlayAsync(InjectedFault fault, CancellationToken cancellationToken)
    {
        ClusterNode node = cluster.NodeOf(fault.Machine);
        node.DiskMayFail |= fault.Kind is DiskFull or FailedFlush or FailedDiskCall or FailingDevice;
        switch (fault.Kind)
        {
            case Stop or StopOnHungDisk or StopWhileStarting when node.ClockCrawls || node.IsHeldDown:
            case DnsFailure when !plan.Network.ResolvesNames:
            case StartTwice when node.IsGone:
                return Task.CompletedTask;
            case StopOnHungDisk when node.IsStopping:
                // The timeout of the stop in progress does not allow for another hang.
                World.Count("cluster.hangs-spared");
                return Task.CompletedTask;
            case StartTwice:
                node.StartAgain();
                return Task.CompletedTask;
            case Split:
                fault = fault with { Amount = 1 + (Math.Abs(fault.Amount) % ((1 << Machines.Count) - 1)) };
                break;
            case DnsFailure:
                harness.Probes.Reachable(ClusterProbes.NamesFailed);
                fault = fault with { Kind = fault.Amount < 0 ? DnsStall : DnsFailure };
                break;
            case Suspend when node.Machine is { IsOn: true, IsPaused: false }:
                harness.Probes.Reachable(ClusterProbes.Suspended);
                break;
            case FailingDevice:
                harness.Probes.Sometimes(node.Machine.IsOn, ClusterProbes.DeviceFailed);
                break;
        }

        return base.PlayAsync(fault, cancellationToken);
    }

    public override Task EndAsync(MachineFaultKind kind, Machine machine)
    {
        cluster.NodeOf(machine).IsHeldDown = true;
        return base.EndAsync(kind, machine);
    }

    public void CutPeerLinks(ClusterNode node) =>
        LinksOutOf([node.Machine]).ForEach(link => Cut(link.From, link.To, PartitionDirection.Both));

    public void HealPeerLinks(ClusterNode node) => LinksOutOf([node.Machine]).ForEach(link => Heal(link.From, link.To));

    protected override Task StopAsync(Machine machine)
    {
        // A paused process cannot stop.
        machine.Resume();
        return cluster.NodeOf(machine).StopAsync(plan.StopLimit);
    }

    protected override void Recover(Machine machine)
    {
        ClusterNode node = cluster.NodeOf(machine);
        node.IsHeldDown = node.IsGone;
        base.Recover(machine);
    }

    protected override void HangDisk(Machine machine, TimeSpan duration) => cluster.NodeOf(machine).HangDisk(duration);
}
