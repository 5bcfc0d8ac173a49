using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Discovery;
using SimGraph.Properties.Fanout;
using SimGraph.Properties.Http;
using SimGraph.Properties.Queries;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

#pragma warning disable CA1050 // Only the global namespace is in scope whatever a caller imports.
#pragma warning disable CA1708 // The analyzer takes the extension blocks for members with the same name.

/// <summary>The static Run of each scenario. As a real member, it would hide the instance method with the same parameters.</summary>
public static class StaticScenarioRuns
{
    private const string Advice = "Call Run on an instance of the scenario.";

    extension(ClusterScenario)
    {
        [Obsolete(Advice)]
        public static ScenarioOutcome Run(WorldOptions options, ClusterPlan plan, Action<string>? historyListener = null) =>
            new ClusterScenario().RunWithHistory(options, plan, historyListener);
    }

    extension(BackupScenario)
    {
        [Obsolete(Advice)]
        public static ScenarioOutcome Run(WorldOptions options, BackupPlan plan) => new BackupScenario().Run(options, plan);
    }

    extension(DiscoveryScenario)
    {
        [Obsolete(Advice)]
        public static ScenarioOutcome Run(WorldOptions options, DiscoveryPlan plan) => new DiscoveryScenario().Run(options, plan);
    }

    extension(FanoutScenario)
    {
        [Obsolete(Advice)]
        public static ScenarioOutcome Run(WorldOptions options, FanoutPlan plan) => new FanoutScenario().Run(options, plan);
    }

    extension(HttpScenario)
    {
        [Obsolete(Advice)]
        public static ScenarioOutcome Run(WorldOptions options, HttpPlan plan) => new HttpScenario().Run(options, plan);
    }

    extension(QueryScenario)
    {
        [Obsolete(Advice)]
        public static ScenarioOutcome Run(WorldOptions options, QueryPlan plan) => new QueryScenario().Run(options, plan);
    }
}
