using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Queries;

/// <summary>
/// Streams, pipelines, parallel queries, nearest-neighbour searches, a worker pool and subscribers over a changing graph, all abandoned,
/// cancelled and stopped at random moments.
/// </summary>
public sealed class QueryScenario : WorldScenario<QueryPlan>
{
    public override string Name => "query";

    public override string Description =>
        "streams, parallel queries, a worker pool and subscribers over a changing graph: abandoned, cancelled and stopped at random "
            + "moments";

    public override IReadOnlyList<string> RequiredProbes { get; } =
    [
        "query.abandoned-full",
        "query.cancelled-in-the-middle",
        "query.change-missed",
        "query.handler-running-at-unsubscribe",
        "query.index-built-in-steps",
        "query.nearest-after-changes",
        "query.nearest-among-many",
        "query.node-deleted-in-steps",
        "query.pool-stopped-with-work",
        "query.read-to-the-end",
        "query.sorted-by-index",
        "query.subscriber-caught-up",
        "query.submitted-to-stopped-pool",
        "query.sum-refused",
        "query.upsert-updated",
        "query.worker-ran-what-did-not-fit",
        "query.worker-ran-what-it-joined",
    ];

    protected override WorldOptions Configure(WorldOptions options, QueryPlan plan) => options with
    {
        ChancePoints = plan.ChancePoints,
        TracksTasks = TaskTracking.IsOn(options.Seed),
        VirtualTimeMax = TimeSpan.FromHours(2),
    };

    protected override Task PlayAsync(World world, IPlatform harness, QueryPlan plan) => new QueryRun(world, harness, plan).RunAsync();

    protected override QueryPlan Draw(PlanChoices choices, string profile) => new QueryPlanner(choices, profile).Draw();
}
