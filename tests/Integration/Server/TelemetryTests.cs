using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class TelemetryTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly List<int> _ports = LoopbackCluster.FreePorts(2);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string[] Node => ["--id", "1", "--data", _directory, "--member", $"1=127.0.0.1:{_ports[0]}"];

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Metrics_and_spans_reach_their_collectors()
    {
        const string Trace = "trace-of-caller!";
        await using var http = new MockCollector(HttpProtocols.Http1);
        await using var grpc = new MockCollector(HttpProtocols.Http2);
        await Task.WhenAll(http.StartAsync(), grpc.StartAsync());
        Task<string> metrics = http.NextAsync("simgraph.http.request.duration");
        Task<string> span = grpc.NextAsync(Trace);
        var variables = new Dictionary<string, string>
        {
            ["OTEL_EXPORTER_OTLP_ENDPOINT"] = http.Address,
            ["OTEL_EXPORTER_OTLP_METRICS_PROTOCOL"] = "http/protobuf",
            ["OTEL_EXPORTER_OTLP_METRICS_HEADERS"] = "Authorization=key",
            ["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"] = grpc.Address,
            ["OTEL_EXPORTER_OTLP_TIMEOUT"] = "3600000",
            ["OTEL_METRIC_EXPORT_INTERVAL"] = "300",
            ["OTEL_BSP_SCHEDULE_DELAY"] = "100",
            ["OTEL_SERVICE_NAME"] = "orders",
        };
        using var server = new ServerProcess(variables, [.. Node, "--http", $"127.0.0.1:{_ports[1]}"]);
        await server.Listens;
        using var client = new HttpClient();
        client.DefaultRequestHeaders.Add("traceparent", $"00-{Convert.ToHexStringLower(Encoding.ASCII.GetBytes(Trace))}-{1:x16}-01");
        string page = await client.GetStringAsync($"http://127.0.0.1:{_ports[1]}/metrics", Cancellation);

        Assert.Contains("\nsimgraph_tasks_growing 0", page, StringComparison.Ordinal);
        Assert.Matches("(?s)^/v1/metrics key .*orders.*simgraph.tasks.growing", await metrics);
        Assert.Matches("(?s)^/opentelemetry.proto.collector.trace.v1.TraceService/Export  .*node-1.*GET /metrics", await span);
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
    }

    [Fact]
    public async Task A_collector_that_never_answers_does_not_hold_up_the_stop()
    {
        using var collector = new TcpListener(IPAddress.Loopback, 0);
        collector.Start();
        var variables = new Dictionary<string, string>
        {
            ["OTEL_EXPORTER_OTLP_ENDPOINT"] = $"http://{collector.LocalEndpoint}",
            ["OTEL_EXPORTER_OTLP_TIMEOUT"] = "3600000",
        };
        using var server = new ServerProcess(variables, Node);
        await server.Listens;
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
        Assert.Contains("no answer before the stop", server.Output, StringComparison.Ordinal);
    }
}
