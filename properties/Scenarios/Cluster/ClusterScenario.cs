// Healing all faults at once would hide a cluster that recovers only with all its nodes, only after a new write, or only when the writes
// pause. So the recovery of most runs begins with only a bare quorum healthy or connected, with no writes, or with writes that never
// pause. Exemptions lists the situations in which a check asks for less.
//
// Some runs have no faults except those that events trigger, because a later election or restart could repair the damage before a check
// sees it. ClusterPresets lists the hard cases that get plans of their own, and WorkloadKinds the ways in which the cluster is used.

using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Clients;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Cluster;

/// <summary>1 to 7 database nodes and several clients under faults. Safety is checked throughout, and liveness after healing.</summary>
public sealed class ClusterScenario : WorldScenario<ClusterPlan>, IProtocolSource, IDescribedProbes
{
    public override string Name => "cluster";

    public override string Description =>
        "a replicated graph database of 1 to 7 nodes with clients, an operator, read replicas, backups and HTTP";

    public override IReadOnlyList<string> RequiredProbes => ClusterProbes.Required;

    /// <summary>The rarest probes, such as a torn end of the log, are hit once in about a hundred runs.</summary>
    public override long RunsForProbes => 2000;

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    string? IDescribedProbes.DescribeProbe(string name) => ProbeDescriptions.Of(name);

    public override ScenarioOutcome Run(ScenarioRequest request, ClusterPlan plan)
    {
        ArgumentNullException.ThrowIfNull(request);
        (WorldOptions options, Action<string>? historyListener) = (request.ToWorldOptions(), request.HistoryListener);
        ClusterRun? run = null;
        ScenarioOutcome outcome = Run(options, plan, (world, harness) => (run = new ClusterRun(world, harness, plan)).RunAsync());
        foreach (string line in historyListener is null ? [] : run?.Find<ClientsWorkload>().History.Lines() ?? [])
        {
            historyListener!(line);
        }

        return outcome;
    }

    internal static WorldOptions WorldOf(WorldOptions options, ClusterPlan plan) => options with
    {
        Network = plan.Network,
        ChancePoints = plan.ChancePoints,
        HasStandingRules = true,
        TracksTasks = TaskTracking.IsOn(options.Seed),
    };

    protected override WorldOptions Configure(WorldOptions options, ClusterPlan plan) => WorldOf(options, plan);

    protected override Task PlayAsync(World world, IPlatform harness, ClusterPlan plan) => new ClusterRun(world, harness, plan).RunAsync();

    protected override ClusterPlan Draw(PlanChoices choices, string profile) => new ClusterPlanner(choices, profile).Draw();
}
