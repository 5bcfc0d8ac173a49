// One run of the discovery scenario. During the faults, every running service is compared with the ground truth ten times a second. Then
// everything heals, and the clones end. In some runs, an operator gives wiped nodes a new identity and restarts fenced ones. Within a
// timeout, every node must see exactly the other nodes, healthy and at their current addresses.

using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Properties.Cluster;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Discovery;

internal sealed class DiscoveryRun : PhasedRun
{
    private const string RetiredHost = "retired";
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);
    private readonly DiscoveryPlan _plan;
    private readonly DiscoveryTruth _truth;
    private readonly List<DiscoveryNode> _nodes = [];
    private readonly DiscoveryFaultPlayer _player;
    private int _identities;

    public DiscoveryRun(World world, IPlatform harness, DiscoveryPlan plan)
        : base(world, harness, new PhaseTimes(plan.SafetyTime, plan.LivenessLimit + plan.ExpireAfter, plan.StopLimit))
    {
        DiscoveryFault.Supported.Require(plan.Faults.Select(static fault => fault.Kind));

        // A script may come from a plan with more nodes.
        _plan = plan with { Faults = [.. plan.Faults.Select(fault => fault with { Node = fault.Node % plan.Nodes })] };
        _truth = new DiscoveryTruth(world);
        Exemption.Show([Restrictions.ClonesEnd, Restrictions.WorkableLimits], world);
        bool hasFewFences = plan.Options.Any(static one => one.Name == DiscoveryOptionRanges.FencesMax);
        Restrictions.WorkableLimits.AppliesIf(plan.HasFullTables || plan.HasFewConnections || hasFewFences, world);
        ChoiceSite clocks = world.Site("discovery.machine-clock");
        for (int i = 0; i < plan.Nodes; i++)
        {
            long offset = plan.ClockOffsetMax == TimeSpan.Zero ? 0
                : world.Choose(clocks, world.Harness, (uint)plan.ClockOffsetMax.TotalSeconds * 2);
            Machine machine = world.AddMachine(
                $"n{i + 1}", StrictMachines.Options with { WallClockOffset = TimeSpan.FromSeconds(offset) - plan.ClockOffsetMax });
            int number = i;
            bool isSeed = plan.Seeds.Any(seeds => seeds.Contains(number));
            IEnumerable<int> listed = plan.Seeds[i].Where(seed => seed > 0 || !plan.UsesNames);
            listed = isSeed && plan.SeedsListThemselves ? listed.Append(i) : listed;
            _nodes.Add(new DiscoveryNode(world, _truth, machine, plan, new NodeId(++_identities))
            {
                IsSeed = isSeed,
                Seeds = [.. listed.Select(static seed => new NetworkAddress($"n{seed + 1}", DiscoveryNode.SeedPort))],
                UsesNames = plan.UsesNames && plan.Seeds[i].Contains(0),
            });
        }

        world.AddMachine(RetiredHost, StrictMachines.Options);
        world.Network.Names.Set(DiscoveryNode.Name, plan.NameIsOutdatedFor > TimeSpan.Zero ? RetiredHost : "n1");
        Machines = [.. _nodes.Select(static node => node.Machine)];
        _player = new DiscoveryFaultPlayer(world, harness.Clock, _plan, _truth, _nodes);
    }

    public override IReadOnlyList<Machine> Machines { get; }

    public override void Boot(Machine machine) => NodeOf(machine).Boot();

    protected override void Start(TaskScope faults)
    {
        BootAll();
        faults.Run("look", CheckNodesAsync);
        faults.Run("name", UpdateNameAsync);
        faults.Run("script", token => PlayAsync(faults, token));
    }

    protected override void Heal()
    {
        _truth.ForgetCuts();
        World.Network.Names.Set(DiscoveryNode.Name, "n1");
        Restrictions.ClonesEnd.AppliesIf(_player.Clones.Exists(static clone => clone.Machine.IsOn), World);
        _player.Clones.ForEach(static clone => clone.Crash());
        base.Heal();
    }

    protected override async Task RecoverAsync()
    {
        await using var watching = new TaskScope(Harness.Tasks, "watch");
        watching.Run("look", CheckNodesAsync);
        if (!_plan.IsUnattended)
        {
            watching.Run("operate", OperateAsync);
        }

        // A wiped node is fenced only when it meets a member that remembers it. Its old identity must then expire, so the limit begins
        // again with each new identity. That happens at most once for each node.
        for (int known = 0; known < _identities;)
        {
            known = _identities;
            await UntilAsync(() => known < _identities || FindProblem() is null, "liveness.not-all-see-all", () => FindProblem()!);
        }

        await RequireNothingRetainedAsync(LongLivedData.Among(Machines), LongLivedData.Timeout);
    }

    protected override Task StopAsync(Machine machine) => NodeOf(machine).StopAsync();

    private DiscoveryNode NodeOf(Machine machine) => _nodes.First(node => node.Machine == machine);

    private async Task UpdateNameAsync(CancellationToken cancellationToken)
    {
        await Harness.Clock.DelayAsync(_plan.NameIsOutdatedFor, cancellationToken);
        World.Network.Names.Set(DiscoveryNode.Name, "n1");
    }

    private async Task CheckNodesAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            foreach (DiscoveryNode node in _nodes)
            {
                if (node is { Machine.IsOn: true, Service: not null })
                {
                    node.Watch!.CheckMembers();
                    CheckFence(node);
                }
            }

            await Harness.Clock.DelayAsync(CheckInterval, cancellationToken);
        }
    }

    private void CheckFence(DiscoveryNode node)
    {
        if (node.Service!.FencedBecause is { } reason && !node.IsWiped && _player.Clones.All(clone => clone.Id != node.Id))
        {
            World.Fail(
                ViolationClass.Safety, "discovery.fenced-without-cause", $"{node.Machine.Name} has its disk, and no clone: {reason}");
        }
    }

    private async Task PlayAsync(TaskScope scope, CancellationToken cancellationToken)
    {
        TimeSpan start = World.Now;
        foreach (DiscoveryFault fault in _plan.Faults)
        {
            await Harness.Clock.DelayAsync(start + fault.At - World.Now, cancellationToken);
            DiscoveryFault.Supported.Report(Machines[fault.Node], fault.Kind, fault.Duration, fault);
            scope.Run("fault", token => _player.PlayAsync(fault, token));
        }
    }

    /// <summary>Restarts fenced nodes, as an operator would. A node that has lost its disk gets a new identity.</summary>
    private async Task OperateAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            foreach (DiscoveryNode node in _nodes.Where(static node => node.Service?.FencedBecause is not null))
            {
                await node.StopAsync();
                node.Id = node.IsWiped ? new NodeId(++_identities) : node.Id;
                node.IsWiped = false;
                node.Boot();
            }

            await Harness.Clock.DelayAsync(CheckInterval, cancellationToken);
        }
    }

    private string? FindProblem() =>
        _nodes.Find(node => WhatIsMissing(node) is not null) is { } stuck ? $"{stuck.Machine.Name} {WhatIsMissing(stuck)}" : null;

    private string? WhatIsMissing(DiscoveryNode observer)
    {
        if (observer.Service?.Members is not { } members)
        {
            return "has not started";
        }

        foreach (DiscoveryNode node in _nodes)
        {
            ObservedMember? seen = members.Find(node.Id);
            if (node.Service?.Own is not { } own || seen is not { IsHealthy: true } || seen.Record != own)
            {
                return $"sees {node.Machine.Name} as {seen?.ToString() ?? "unknown"}, which is {node.Service?.Own}";
            }
        }

        return members.All.Count == _nodes.Count ? null
            : $"still knows {string.Join(", ", members.All.Where(member => !member.IsHealthy))}";
    }
}
