using System.Diagnostics;
using Microsoft.Extensions.Configuration;
using SimGraph.Http;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Server;
using SimGraph.Server.Telemetry;

namespace SimGraph.StoppedComponents;

/// <summary>Stops the metrics, their alert and their export to a collector on the peer. The option is the export of traces.</summary>
internal sealed class TelemetryStops(Setup setup) : HostedComponent
{
    private ProcessTelemetry? Telemetry { get; set; }

    public override TimeSpan Bound => TimeSpan.FromSeconds(3);

    public override Task StartAsync()
    {
        var variables = new Dictionary<string, string?>
        {
            ["OTEL_EXPORTER_OTLP_ENDPOINT"] = $"http://{Setup.Peer}:{Setup.Port}",
            ["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf",
            ["OTEL_METRIC_EXPORT_INTERVAL"] = "500",
        };
        IConfiguration environment = new ConfigurationBuilder().AddInMemoryCollection(variables).Build();
        ProcessOptions options = Setup.Process with
        {
            Metrics = OtlpSignal.Read(environment, "METRICS"),
            Traces = setup.HasOptions ? OtlpSignal.Read(environment, "TRACES") : null,
        };
        ProductionPlatform platform = Setup.Platform();
        var node = new ReplicaNode(platform, Setup.Node(Setup.Self));
        Telemetry = new ProcessTelemetry(platform, options, (meter, tasks) => new NodeMetrics(meter, node, tasks));

        using var requests = new ActivitySource(RequestSpan.Source);
        requests.StartActivity("request")?.Dispose();
        return Task.CompletedTask;
    }

    public override async Task StopAsync() => await Telemetry!.DisposeAsync();

    public override async Task RunPeerAsync()
    {
        await using IListener listener =
            await new SocketNetwork().ListenAsync(new NetworkAddress(Setup.Peer, Setup.Port), CancellationToken.None);
        byte[] buffer = new byte[64 << 10];
        byte[] response = [.. "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"u8];
        await Peers.KeepTryingAsync(async () =>
        {
            await using IConnection connection = await listener.AcceptAsync(CancellationToken.None);
            await connection.ReadAsync(buffer, CancellationToken.None);
            ReportTraffic();
            await connection.WriteAsync(response, CancellationToken.None);
            while (await connection.ReadAsync(buffer, CancellationToken.None) > 0)
            {
                // The rest of the request is discarded.
            }
        });
    }
}
