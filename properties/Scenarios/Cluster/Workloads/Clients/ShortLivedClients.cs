using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>
/// Short-lived clients. Each opens a session, which evicts another client's session from a full table. More callers share a client than it
/// admits, and it is often stopped while they wait. Their commands change nothing, so the history of the other clients stays complete.
/// </summary>
internal sealed class ShortLivedClients(World world, ClusterPlan plan, ClientOptions options)
{
    private const int LifetimeHalvingsMax = 8;
    private const int Callers = 3;
    private const int CallsOfEach = 2;
    private static readonly ElementId NeverAnEdge = new(1);
    private int _operationsMax;
    private int _inProgress;

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        Random random = platform.Random.Get("workload");
        while (!stop.IsCancellationRequested)
        {
            _operationsMax = 1 + random.Next(Callers);
            var client = new GraphClient(platform, options with { OperationsMax = _operationsMax });
            Task calls = Join.AllAsync([.. Enumerable.Range(0, Callers).Select(_ => CallAsync(client, random, stop))]);
            try
            {
                await platform.Clock.DelayAsync(plan.ElectionTimeout / (1 << random.Next(LifetimeHalvingsMax)), stop);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                // The end of the safety phase.
            }

            await client.StopAsync();
            await calls;
        }
    }

    private async Task CallAsync(GraphClient client, Random random, CancellationToken stop)
    {
        for (int call = 0; call < CallsOfEach; call++)
        {
            int others = _inProgress++;
            try
            {
                // Most calls fail, and an async method around them would throw each failure again.
                if (random.Next(2) == 0)
                {
                    GraphOutcome outcome = await client.WriteAsync(new GraphCommand(new DeleteEdge(NeverAnEdge)), stop);
                    Require(outcome.Error == GraphError.NoSuchEdge, $"deleting an edge that never existed ended with {outcome}");
                }
                else
                {
                    GraphQuery query = random.Next(2) == 0 ? new GetEdge(NeverAnEdge) : new GetNode(NeverAnEdge);
                    GraphAnswer answer = await client.ReadAsync(query, stop);
                    bool isExpected = query is GetEdge ? answer is EdgeAnswer { Edge: null } : answer is NodeAnswer;
                    Require(isExpected, $"'{query}' was answered with {answer}");
                }

                world.Count("client.short-lived-calls");
            }
            catch (RequestRefusedException exception)
            {
                Require(others >= _operationsMax, $"a call is refused with only {others} others in progress: {exception.Message}");
                return;
            }
            catch (Exception exception) when (
                exception is OutcomeUnknownException or ObjectDisposedException or OperationCanceledException or TimeoutException)
            {
                world.Count("client.short-lived-calls-unanswered");
                return;
            }
            finally
            {
                _inProgress--;
            }
        }
    }

    private void Require(bool condition, string problem)
    {
        if (!condition)
        {
            world.Fail(ViolationClass.Safety, "history.unexpected-error", problem);
        }
    }
}
