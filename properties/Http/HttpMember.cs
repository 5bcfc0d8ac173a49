using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Http.Changes;
using SimGraph.Query;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Http;

/// <summary>A member that answers HTTP: the machine and its program.</summary>
internal sealed class HttpMember(
    Machine machine, ReplicaOptions options, HttpOptions http, AccessTokens? tokens, int changesMax, AuditOptions audit,
    NetworkAddress address)
{
    public Machine Machine => machine;

    /// <summary>Null in runs without a read replica.</summary>
    public PublisherOptions? Publishing { get; init; }

    public void Boot() => machine.Boot(RunAsync);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        await using var changes = new ChangeFeed(
            platform, new TaskScope(platform.Tasks, "changes"), applied: 0, new ChangeFeedOptions { QueueMax = changesMax });
        CommittedPublisher? publisher = Publishing is null ? null : new CommittedPublisher(platform, Publishing);
        var node = new ReplicaNode(platform, options, new ChangeTap(changes, publisher?.Tap()));
        var scope = new TaskScope(platform.Tasks, "audit");
        AuditLog log;
        try
        {
            log = await AuditLog.OpenAsync(platform, scope, audit, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return;
        }

        var parts = new HttpParts(node, changes) { Audit = log, Tokens = tokens is null ? null : () => tokens };
        var service = new HttpService(platform, parts, http);
        var front = new WireFront(platform, service, address, http.StopLimit);
        await using var monitoring = new TaskScope(platform.Tasks, "monitoring");
        if (platform.Random.Get("task-leak").Next(8) == 1)
        {
            monitoring.Run("task-leak", token => HttpTaskLeak.RunAsync(machine, platform, token));
        }

        await HostedPrograms.RunAsync(
            platform,
            async () =>
            {
                await front.OpenAsync(stop);
                await node.StartAsync(stop);
                await (publisher?.StartAsync(node, stop) ?? Task.CompletedTask);
                await HostedPrograms.UntilEitherAsync(node.Completion, stop);
            },
            async random =>
            {
                if (random.Next(4) == 0)
                {
                    // The other order must be safe too: requests then meet a node that is gone.
                    await node.StopAsync();
                }

                await HostedPrograms.StopAsync(service.StopAsync, random);
                await front.StopAsync();
                await (publisher?.StopAsync() ?? Task.CompletedTask);
                await node.StopAsync();
                await log.StopAsync();
            },
            stop);
    }
}
