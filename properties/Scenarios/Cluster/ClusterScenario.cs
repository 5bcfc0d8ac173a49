// Healing all faults at once would hide a cluster that recovers only with all its nodes, only after a new write, or only when the writes
// pause. So the recovery of most runs begins with only a bare quorum healthy or connected, with no writes, or with writes that never
// pause. Exemptions lists the situations in which a check asks for less.
//
// ClusterPlanner draws the cluster and its faults, ClusterPresets lists the hard cases that get plans of their own, and WorkloadKinds the
// ways in which the cluster is used.

using System.Text.Json.Nodes;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Presets;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Properties.Cluster.Workloads.Clients;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Cluster;

/// <summary>1 to 7 database nodes and several clients under faults. Safety is checked throughout, and liveness after healing.</summary>
public class ClusterScenario : WorldScenario<ClusterPlan>, IProtocolSource, IDescribedProbes, IUpgradedPlans
{
    public override string Name => "cluster";

    public override string Description =>
        "a replicated graph database of 1 to 7 nodes with clients, an operator, read replicas, backups and HTTP";

    public override IReadOnlyList<string> RequiredProbes => ClusterProbes.Required;

    /// <summary>The rarest probes, such as a torn end of the log, are hit once in about a hundred runs.</summary>
    public override long RunsForProbes => 2000;

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    string? IDescribedProbes.DescribeProbe(string name) => ProbeDescriptions.Of(name);

    JsonObject IUpgradedPlans.Upgrade(JsonObject stored) => PlanUpgrade.Of(stored);

    public override ScenarioOutcome Run(ScenarioRequest request, ClusterPlan plan)
    {
        ArgumentNullException.ThrowIfNull(request);
        (WorldOptions options, Action<string>? historyListener) = (request.ToWorldOptions(), request.HistoryListener);
        ClusterRun? run = null;
        ScenarioOutcome outcome = Run(options, plan, (world, harness) => (run = new ClusterRun(world, harness, plan)).RunAsync());
        foreach (string line in historyListener is null ? [] : run?.Find<LinearizabilityWorkload>().History.Lines() ?? [])
        {
            historyListener!(line);
        }

        return outcome;
    }

    protected override WorldOptions Configure(WorldOptions options, ClusterPlan plan) => options with
    {
        Network = plan.Network,
        ChancePoints = plan.ChancePoints,
        TracksTasks = TaskTracking.IsOn(options.Seed),
    };

    protected override Task PlayAsync(World world, IPlatform harness, ClusterPlan plan) => new ClusterRun(world, harness, plan).RunAsync();

    protected sealed override ClusterPlan Draw(PlanChoices choices, string profile)
    {
        var planner = new ClusterPlanner(choices, profile);
        ClusterPlan plan = Draw(planner);
        return plan with { FaultStepsMax = plan.FaultStepsMax ?? planner.FaultStepsMax };
    }

    private protected virtual ClusterPlan Draw(ClusterPlanner planner)
    {
        if (!planner.HasFaults)
        {
            return planner.Draw();
        }

        ClusterPlan plan = ClusterPresets.Of(planner.Seed) is { } replace ? replace(planner.Draw(), planner.Draw)
            : planner.Draw("workloads", WorkloadKinds.OptionalOneIn) != 1 ? planner.Draw()
            : WorkloadKinds.AddOptional(planner.Draw(nodesMax: 4, waitsLong: true), planner)
                with { FaultStepsMax = planner.SharedFaultStepsMax };
        return PlannedOutage.AddTo(plan, planner.Draw);
    }
}
