using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workload;

/// <summary>
/// Clients that come and go. Each opens a session, which evicts that of another client from a full table, and is often stopped while one
/// write is in progress and a second waits. Their commands fail, so the history of the other clients stays complete.
/// </summary>
internal sealed class ShortLivedClients(World world, ClusterPlan plan, ClientOptions options)
{
    private const int LifetimeHalvingsMax = 8;

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        Random random = platform.Random.Get("workload");
        while (!stop.IsCancellationRequested)
        {
            var client = new GraphClient(platform, options);
            Task writes = Join.AllAsync([WriteAsync(client, stop), WriteAsync(client, stop)]);
            try
            {
                await platform.Clock.DelayAsync(plan.ElectionTimeout / (1 << random.Next(LifetimeHalvingsMax)), stop);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                // The end of the safety phase.
            }

            await client.StopAsync();
            await writes;
        }
    }

    private async Task WriteAsync(GraphClient client, CancellationToken stop)
    {
        try
        {
            GraphOutcome outcome = await client.WriteAsync(new GraphCommand(new DeleteEdge(new ElementId(1))), stop);
            world.Count("client.short-lived-writes");
            if (outcome.Error != GraphError.NoSuchEdge)
            {
                world.Fail(ViolationClass.Safety, "history.unexpected-error", $"deleting an edge that never existed ended with {outcome}");
            }
        }
        catch (Exception exception) when (
            exception is OutcomeUnknownException or ObjectDisposedException or OperationCanceledException or TimeoutException)
        {
            world.Count("client.short-lived-writes-unanswered");
        }
    }
}
