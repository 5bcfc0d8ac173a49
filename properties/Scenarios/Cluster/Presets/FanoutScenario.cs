using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Presets;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Fanout;

/// <summary>A preset of the cluster with read replicas and forwarded writes, whose faults aim at those.</summary>
public sealed class FanoutScenario : ScriptedScenario<FanoutPlan>, IProtocolSource
{
    public override string Name => "fanout";

    public override string Description =>
        "1 to 3 members publish over ZeroMQ to 1 to 3 read replicas and take forwarded writes, under network and machine faults";

    public override IReadOnlyList<string> RequiredProbes => FanoutProbes.Required;

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    protected override WorldOptions Configure(WorldOptions options, FanoutPlan plan) =>
        base.Configure(options, plan) with { HasStandingRules = true };

    protected override Task PlayAsync(World world, IPlatform harness, FanoutPlan plan)
    {
        // The outage hits one of the servers that the others do not need: a member of three, or a read replica.
        int spareMembers = plan.Members > 2 ? plan.Members : 0;
        int server = (plan.Outage?.Server ?? 0) % Math.Max(1, spareMembers + plan.Replicas);
        ServerOutage? ofMember = server < spareMembers && plan.Outage is { } one ? one with { Server = server } : null;
        ServerOutage? ofReplica = server >= spareMembers && plan.Outage is { } other ? other with { Server = server - spareMembers } : null;
        ClusterPlan cluster = ScriptedPresets.ClusterOf(plan, plan.Members, plan.FlushEntries, plan.Disk, ofMember);
        return new ClusterRun(world, harness, cluster with { Replicas = plan with { Outage = ofReplica } }).RunAsync();
    }

    protected override FanoutPlan Draw(PlanChoices choices, string profile) => new FanoutPlanner(choices, profile).Draw();
}
