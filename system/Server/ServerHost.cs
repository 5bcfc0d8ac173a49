using Microsoft.Extensions.Logging;
using SimGraph.Http;
using SimGraph.Http.Changes;
using SimGraph.Query;
using SimGraph.Replication.Access;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Runtime.Tasks;
using SimGraph.Server.Http;
using SimGraph.Server.Telemetry;

namespace SimGraph.Server;

/// <summary>Runs one node, with its publisher and HTTP service, until it ends by itself or a signal arrives.</summary>
internal sealed class ServerHost(
    ReplicaOptions options, Publishing? publishing, HttpFrontOptions? http, TlsOptions? tls, ProcessOptions process,
    string dataDirectory)
{
    /// <summary>Returns the exit code.</summary>
    public Task<int> RunAsync(CancellationToken cancellationToken) =>
        ComponentProcess.RunAsync(process, dataDirectory, ServeAsync, cancellationToken);

    private async Task ServeAsync(ILoggerFactory logging, FileSystemDisk disk, Task signalled)
    {
        INetwork network = await TlsArguments.OpenAsync(tls, logging, CancellationToken.None);
        ILogger logger = logging.CreateLogger("SimGraph.Server");
        await new PortWarnings(options, publishing, hasTls: tls is not null, hasTokens: http?.TokensPath is not null)
            .LogAsync(logger, new DnsNameResolver(), TimeProvider.System);
        MemberKey key = MemberKeyFile.Open(http, options, logger);
        if (http is { IsNodePortOpen: true })
        {
            ServerLog.NodePortOpen(logger);
        }

        if (publishing is null)
        {
            await ServeAsync(new ProductionPlatform(Name, network, disk, logging), key, null, signalled);
            return;
        }

        if (!publishing.Options.AcceptsForwardedWrites)
        {
            ServerLog.ForwardingClosed(logger, publishing.Options.ForwardAddress);
        }

        await using var sockets = new ZeroMqSockets(publishing.Keys);
        var platform = new ProductionPlatform(Name, network, disk, logging, sockets.Sockets);
        await ServeAsync(platform, key, new CommittedPublisher(key.PresentedOn(platform), publishing.Options), signalled);
    }

    private string Name => $"node-{options.Self.Value}";

    private async Task ServeAsync(ProductionPlatform platform, MemberKey key, CommittedPublisher? publisher, Task signalled)
    {
        await using var changes = new ChangeFeed(
            platform, new TaskScope(platform.Tasks, "server"), applied: 0, MemoryShares.OfProcess().Changes);
        var node = new ReplicaNode(platform, options, new ChangeTap(changes, publisher?.Tap()));
        await node.TakeFolderAsync(CancellationToken.None);
        try
        {
            await ServeAsync(platform, key, node, publisher, changes, signalled);
        }
        finally
        {
            // Stopped last, because it releases the data folder, which also holds the audit log.
            await node.StopAsync();
        }

        await ComponentProcess.ThrowIfFailedAsync(node.Completion, signalled);
    }

    private async Task ServeAsync(
        ProductionPlatform platform, MemberKey key, ReplicaNode node, CommittedPublisher? publisher, ChangeFeed changes, Task signalled)
    {
        await using var telemetry = new ProcessTelemetry(platform, process, (meter, tasks) => new NodeMetrics(meter, node, tasks));

        // The port opens before recovery, which may be slow, so that health checks are answered meanwhile. It closes first, so that no
        // request reaches a stopped node.
        await using HttpHost? front = http is null
            ? null : await HttpHost.OpenAsync(http, platform, telemetry, node, changes, options, key);
        Task started = StartAsync(node, publisher);
        try
        {
            await ComponentProcess.UntilSignalledAsync(started, node.Completion, signalled);
        }
        finally
        {
            if (front is not null)
            {
                await front.StopAsync();
            }

            if (publisher is not null)
            {
                await publisher.StopAsync();
            }

            await node.StopAsync();
        }
    }

    private static async Task StartAsync(ReplicaNode node, CommittedPublisher? publisher)
    {
        await node.StartAsync(CancellationToken.None);
        if (publisher is not null)
        {
            await publisher.StartAsync(node, CancellationToken.None);
        }
    }
}
