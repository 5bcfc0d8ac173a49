using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Discovery;

/// <summary>Adds clones to the library's faults, and records ended processes and cut links in the <see cref="DiscoveryTruth"/>.</summary>
internal sealed class DiscoveryFaultPlayer(
    World world, TimeProvider clock, DiscoveryPlan plan, DiscoveryTruth truth, List<DiscoveryNode> nodes)
    : MachineFaultPlayer(world, clock, [.. nodes.Select(static node => node.Machine)], plan.StopLimit, machine => Of(nodes, machine).Boot())
{
    public List<DiscoveryNode> Clones { get; } = [];

    public Task PlayAsync(DiscoveryFault line, CancellationToken cancellationToken)
    {
        DiscoveryNode node = nodes[line.Node];
        var fault = new InjectedFault(line.Kind, node.Machine, node.Machine, line.Duration, line.Amount);
        int amount = Math.Abs(line.Amount);
        return line.Kind switch
        {
            Crash or PowerLoss or Stop or Wipe when node.IsHeldDown => Task.CompletedTask,
            Clone => CloneAsync(node, line.Duration, cancellationToken),
            ClockJump => PlayAsync(fault with { Amount = line.Amount * 1000 }, cancellationToken),

            // The truth records single links, and only those between nodes.
            CutOff => PlayAsync(fault with { Kind = CutFromPeers }, cancellationToken),
            Split => PlayAsync(fault with { Amount = ~amount }, cancellationToken),
            OneWayCut => CutAsync(
                [(node.Machine, Machines[(line.Node + 1 + (amount % (nodes.Count - 1))) % nodes.Count])],
                PartitionDirection.FirstToSecond, line.Duration, cancellationToken),
            _ => PlayAsync(fault, cancellationToken),
        };
    }

    public override async Task EndAsync(MachineFaultKind kind, Machine machine)
    {
        DiscoveryNode node = Of(nodes, machine);
        node.IsHeldDown = true;
        if (kind == Wipe)
        {
            machine.PowerLoss();
            node.IsWiped = true;
        }

        await base.EndAsync(kind, machine);
        node.Ended();
    }

    protected override Task StopAsync(Machine machine)
    {
        // A paused process cannot stop.
        machine.Resume();
        return base.StopAsync(machine);
    }

    protected override void Recover(Machine machine)
    {
        Of(nodes, machine).IsHeldDown = false;
        base.Recover(machine);
    }

    protected override void Cut(Machine from, Machine to, PartitionDirection direction) => truth.Cut(from, to, direction);

    protected override void Heal(Machine from, Machine to) => truth.Heal(from, to);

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
