using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Presets;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Http;

/// <summary>A preset of the cluster whose members serve HTTP to clients that disconnect early and read slowly.</summary>
public sealed class HttpScenario : ScriptedScenario<HttpPlan>, IProtocolSource
{
    public override string Name => "http";

    public override string Description =>
        "1 to 3 members answer HTTP to clients that hang up and read slowly, under network and machine faults; an error's claim about a "
            + "write must be true";

    public override IReadOnlyList<string> RequiredProbes => HttpPlanner.Probes;

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    protected override WorldOptions Configure(WorldOptions options, HttpPlan plan) =>
        base.Configure(options, plan) with { HasStandingRules = true };

    protected override Task PlayAsync(World world, IPlatform harness, HttpPlan plan)
    {
        ClusterPlan cluster = ScriptedPresets.ClusterOf(plan, plan.Members, plan.FlushEntries, plan.ServerDisk, plan.Outage);
        return new ClusterRun(world, harness, cluster with { ReadsFromDisk = plan.ReadsFromDisk, Http = plan }).RunAsync();
    }

    protected override HttpPlan Draw(PlanChoices choices, string profile) => new HttpPlanner(choices, profile).Draw();
}
