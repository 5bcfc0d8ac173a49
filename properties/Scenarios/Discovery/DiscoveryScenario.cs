using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Discovery;

/// <summary>3 to 7 nodes find each other through seeds and detect failures, under faults that include clones and lost disks.</summary>
public sealed class DiscoveryScenario : WorldScenario<DiscoveryPlan>, IProtocolSource
{
    public override string Name => "discovery";

    public override string Description =>
        "3 to 7 nodes that know only some seeds find each other and detect failures, under network, clock and machine faults, clones and "
            + "lost disks";

    public override IReadOnlyList<string> RequiredProbes { get; } =
    [
        "discovery.address-changed",
        "discovery.heartbeat-failed",
        "discovery.identity-reclaimed",
        "discovery.member-came-back",
        "discovery.member-died",
        "discovery.member-forgotten",
        "discovery.member-removed",
        "discovery.name-not-resolved",
        "discovery.request-refused",
        "discovery.rival-fenced",
        "discovery.seed-failed",
        "discovery.self-fenced",
        "discovery.stale-fenced",
        "discovery.stopped-while-starting",
    ];

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    protected override WorldOptions Configure(WorldOptions options, DiscoveryPlan plan) => options with
    {
        Network = plan.Network,
        ChancePoints = plan.ChancePoints,
        TracksTasks = TaskTracking.IsOn(options.Seed),
    };

    protected override Task PlayAsync(World world, IPlatform harness, DiscoveryPlan plan) =>
        new DiscoveryRun(world, harness, plan).RunAsync();

    protected override DiscoveryPlan Draw(PlanChoices choices, string profile) => new DiscoveryPlanner(choices, profile).Draw();
}
