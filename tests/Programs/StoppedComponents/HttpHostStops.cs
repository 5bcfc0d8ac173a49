using SimGraph.Http;
using SimGraph.Query;
using SimGraph.Replication.Access;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Tasks;
using SimGraph.Server.Http;
using SimGraph.Server.Telemetry;

namespace SimGraph.StoppedComponents;

/// <summary>Stops the HTTP port of a node that has not started. The options are the audit log and a token file.</summary>
internal sealed class HttpHostStops(Setup setup) : HostedComponent
{
    private HttpHost? _host;

    public override TimeSpan Bound => TimeSpan.FromSeconds(21);

    public override async Task StartAsync()
    {
        ProductionPlatform platform = Setup.Platform();
        ReplicaOptions options = Setup.Node(Setup.Self);
        var node = new ReplicaNode(platform, options);
        var changes = new ChangeFeed(platform, new TaskScope(platform.Tasks, "feed"), applied: 0, new ChangeFeedOptions());

        // It ends here, so that all remaining work belongs to the host.
        await using var telemetry = new ProcessTelemetry(platform, Setup.Process, (meter, tasks) => new NodeMetrics(meter, node, tasks));
        _host = await HttpHost.OpenAsync(setup.Http, platform, telemetry, node, changes, options, MemberKey.None);
    }

    public override Task StopAsync() => _host!.StopAsync();

    public override Task RunPeerAsync() => Peers.KeepGettingAsync("/debug/tasks", tls: null, ReportTraffic);
}
