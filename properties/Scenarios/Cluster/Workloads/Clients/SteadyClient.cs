using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>
/// A client that repeats one request for as long as a check lasts. Its writes are entries of the log that leave the graph as it is, so the
/// history of the other clients stays complete.
/// </summary>
internal sealed class SteadyClient(World world, ClusterPlan plan, ClientOptions options)
{
    private static readonly ElementId NeverAnEdge = new(1);
    private Machine? _machine;

    public long Answered { get; private set; }

    public Task WriteDuringAsync(Func<Task> check) => RepeatDuringAsync(
        static async (client, stop) =>
            await client.WriteAsync(new GraphCommand(new DeleteEdge(NeverAnEdge)), WriteAcknowledgement.Quorum, stop),
        check);

    public Task ReadDuringAsync(Func<Task> check) =>
        RepeatDuringAsync(static async (client, stop) => await client.ReadAsync(new GetEdge(NeverAnEdge), stop), check);

    private async Task RepeatDuringAsync(Func<GraphClient, CancellationToken, Task> request, Func<Task> check)
    {
        _machine ??= world.AddMachine("steady", StrictMachines.Options);
        _machine.Boot((platform, stop) => RepeatAsync(platform, request, stop));
        await check();
        await _machine.StopAsync(plan.StopLimit);
    }

    private async Task RepeatAsync(IPlatform platform, Func<GraphClient, CancellationToken, Task> request, CancellationToken stop)
    {
        var client = new GraphClient(platform, options);

        // A leader that is never idle for a heartbeat interval sees no pause. A higher rate would only make the run expensive.
        TimeSpan interval = plan.HeartbeatInterval / 2;
        do
        {
            try
            {
                await request(client, stop);
                Answered++;
            }
            catch (Exception exception) when (exception is OutcomeUnknownException or OperationCanceledException or TimeoutException)
            {
                world.Count("client.steady-calls-unanswered");
            }
        }
        while (await platform.Clock.TryDelayAsync(interval, stop));

        await client.StopAsync();
    }
}
