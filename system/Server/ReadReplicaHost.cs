using Microsoft.Extensions.Logging;
using SimGraph.Http;
using SimGraph.Http.Changes;
using SimGraph.Query;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Server.Http;
using SimGraph.Server.Telemetry;
using SimGraph.ZeroMq;

namespace SimGraph.Server;

/// <summary>Runs one read replica until it ends by itself or a signal arrives, and logs its position whenever that changes.</summary>
internal sealed class ReadReplicaHost(
    ReadReplicaOptions options, CurveKeys? keys, HttpFrontOptions? http, TlsOptions? tls, ProcessOptions process, string dataDirectory)
{
    private static readonly TimeSpan ShowInterval = TimeSpan.FromSeconds(1);

    /// <summary>Returns the exit code.</summary>
    public Task<int> RunAsync(CancellationToken cancellationToken) =>
        ComponentProcess.RunAsync(process, dataDirectory, ServeAsync, cancellationToken);

    private async Task ServeAsync(ILoggerFactory logging, FileSystemDisk disk, Task signalled)
    {
        await using var sockets = new ZeroMqSockets(keys);
        INetwork network = await TlsArguments.OpenAsync(tls, logging, CancellationToken.None);
        var platform = new ProductionPlatform(options.Name, network, disk, logging, sockets.Sockets);
        await using var changes = new ChangeFeed(
            platform, new TaskScope(platform.Tasks, "server"), applied: 0, MemoryShares.OfProcess().Changes);
        var replica = new ReadReplica(platform, options, new FollowerTap(changes));
        await using var telemetry = new ProcessTelemetry(platform, process, (meter, tasks) => new FollowerMetrics(meter, replica, tasks));

        // As on a node, the port opens before recovery and closes before the replica stops.
        await using HttpHost? front = http is null ? null : await HttpHost.OpenAsync(http, platform, telemetry, replica, changes);
        var showing = new TaskScope(platform.Tasks, "position");
        ILogger logger = logging.CreateLogger("SimGraph.Server");
        showing.Run("show", token => ShowAsync(platform, replica, logger, token));
        Task started = replica.StartAsync(CancellationToken.None);
        try
        {
            await ComponentProcess.UntilSignalledAsync(started, replica.Completion, signalled);
        }
        finally
        {
            if (front is not null)
            {
                await front.StopAsync();
            }

            await showing.StopAsync(options.StopLimit);
            await replica.StopAsync();
        }

        await ComponentProcess.ThrowIfFailedAsync(replica.Completion, signalled);
        Show(replica.Status, logger);
    }

    private async Task ShowAsync(ProductionPlatform platform, ReadReplica replica, ILogger logger, CancellationToken cancellationToken)
    {
        ReadReplicaStatus shown = replica.Status;
        while (true)
        {
            await platform.Clock.DelayAsync(ShowInterval, cancellationToken);
            ReadReplicaStatus status = replica.Status;
            if (status != shown)
            {
                Show(status, logger);
                shown = status;
            }
        }
    }

    private void Show(ReadReplicaStatus status, ILogger logger) =>
        ServerLog.Position(logger, options.Name, status.Applied.Index, status.Known, status.Source, status.Health, status.Gaps);
}
