using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Discovery;

/// <summary>Adds clones to the library's faults, and records ended processes and cut links in the <see cref="DiscoveryTruth"/>.</summary>
internal sealed class DiscoveryFaultPlayer(
    World world, TimeProvider clock, DiscoveryPlan plan, DiscoveryTruth truth, List<DiscoveryNode> nodes)
    : MachineFaultPlayer(
        world, clock, () => [.. nodes.Select(static node => node.Machine)], plan.StopLimit, machine => Of(nodes, machine).Boot())
{
    public List<DiscoveryNode> Clones { get; } = [];

    public Task PlayAsync(DiscoveryFault line, CancellationToken cancellationToken)
    {
        DiscoveryNode node = nodes[line.Node];
        int amount = Math.Abs(line.Amount);
        return line.Kind switch
        {
            Clone => CloneAsync(node, line.Duration, cancellationToken),
            ClockJump => InjectAsync(ClockJump, line.Amount * 1000),

            // The truth records single links, and only those between nodes.
            CutOff => InjectAsync(CutFromPeers, 0),
            Split => InjectAsync(Split, ~amount),
            OneWayCut => InjectAsync(OneWayCut, -1, Machines[(line.Node + 1 + (amount % (nodes.Count - 1))) % nodes.Count]),
            _ => InjectAsync(line.Kind, line.Amount),
        };

        Task InjectAsync(MachineFaultKind kind, int argument, Machine? other = null) =>
            PlayAsync(Translate(kind, node.Machine, line.Duration, argument, other), cancellationToken);
    }

    protected override Action Begin(Fault fault, Machine machine)
    {
        DiscoveryNode node = Of(nodes, machine);
        if (fault.Kind == Wipe)
        {
            machine.PowerLoss();
            node.IsWiped = true;
        }

        Action end = base.Begin(fault, machine);
        if (fault.Kind is Crash or PowerLoss or Wipe)
        {
            node.Ended();
        }

        foreach (Machine other in fault.Kind is CutFromPeers or Split or OneWayCut ? fault.Others : [])
        {
            end += truth.Cut(machine, other);
        }

        return end;
    }

    protected override async Task StopAsync(Machine machine)
    {
        // A paused process cannot stop.
        machine.Resume();
        await base.StopAsync(machine);
        Of(nodes, machine).Ended();
    }

    private static DiscoveryNode Of(List<DiscoveryNode> nodes, Machine machine) => nodes.First(node => node.Machine == machine);

    private async Task CloneAsync(DiscoveryNode original, TimeSpan duration, CancellationToken cancellationToken)
    {
        Machine machine = World.AddMachine($"clone{Clones.Count + 1}", StrictMachines.Options);
        var clone = new DiscoveryNode(World, truth, machine, plan, original.Id) { Seeds = original.Seeds, UsesNames = original.UsesNames };
        Clones.Add(clone);
        clone.Boot();
        await Clock.DelayAsync(duration, cancellationToken);
        clone.Crash();
    }
}
