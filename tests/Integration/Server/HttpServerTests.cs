using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Tests.Http;
using SimGraph.Tests.Replication;
using SimGraph.Tests.Runtime.Tls;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class HttpServerTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly NetworkAddress _node;
    private readonly NetworkAddress _http;

    public HttpServerTests()
    {
        List<int> ports = LoopbackCluster.FreePorts(2);
        _node = new NetworkAddress("127.0.0.1", ports[0]);
        _http = new NetworkAddress("127.0.0.1", ports[1]);
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_server_serves_http_until_it_is_terminated()
    {
        using ServerProcess server = Start();
        await server.Leads;
        using var client = new HttpClient { BaseAddress = new Uri($"http://{_http}") };
        using HttpResponseMessage created = await client.PostAsync(
            "/nodes", new StringContent("""{"labels":["ä"]}""", Encoding.UTF8, "application/json"), Cancellation);
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        Assert.Contains(
            "\"labels\":[\"ä\"]", await client.GetStringAsync(created.Headers.Location, Cancellation), StringComparison.Ordinal);
        Assert.Contains(
            "{\"end\":{\"results\":1,", await client.GetStringAsync("/scan?label=%C3%A4", Cancellation), StringComparison.Ordinal);
        var metrics = PrometheusText.Parse(await client.GetStringAsync("/metrics", Cancellation));
        Assert.Equal(1, metrics.Samples["simgraph_graph_nodes"]);
        Assert.InRange(metrics.Samples["simgraph_log_memory_bytes"], 1, 4096);
        const string Writes = "{http_request_method=\"POST\",http_response_status_code=\"201\",http_route=\"/nodes\"}";
        Assert.Equal(1, metrics.Samples[$"simgraph_http_request_duration_seconds_count{Writes}"]);
        Assert.Contains("GET /metrics", await client.GetStringAsync("/", Cancellation), StringComparison.Ordinal);
        Assert.Contains("replica-1/", await client.GetStringAsync("/debug/tasks", Cancellation), StringComparison.Ordinal);
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
    }

    [Fact]
    public async Task The_audit_log_can_be_read_online_and_verified_offline()
    {
        using ServerProcess server = Start("--audit");
        await server.Leads;
        using var client = new HttpClient { BaseAddress = new Uri($"http://{_http}") };
        using HttpResponseMessage created = await client.PostAsync(
            "/nodes", new StringContent("{}", Encoding.UTF8, "application/json"), Cancellation);
        Assert.Contains(
            "\"actor\":\"127.0.0.1\",\"action\":\"http.post\"", await client.GetStringAsync("/audit", Cancellation),
            StringComparison.Ordinal);
        Assert.Equal(0, await server.TerminateAsync(Cancellation));

        string data = Path.Combine(_directory, "data");
        await ServerCommandLine.AssertRunsAsync(0, "whole, from event 1 to event 2,", "verify-audit", "--data", data);
        string file = Directory.GetFiles(Path.Combine(data, "audit"), "*.jsonl")[0];
        await File.WriteAllTextAsync(
            file, (await File.ReadAllTextAsync(file, Cancellation)).Replace("http.post", "http.most", StringComparison.Ordinal),
            Cancellation);
        await ServerCommandLine.AssertRunsAsync(6, "damaged", "verify-audit", "--data", data);
        await ServerCommandLine.AssertRunsAsync(1, "no audit log", "verify-audit", "--data", Path.Combine(_directory, "elsewhere"));
        Assert.False(Directory.Exists(Path.Combine(_directory, "elsewhere")));
    }

    [Fact]
    public async Task A_node_whose_audit_log_has_failed_refuses_changes_serves_reads_and_logs_the_failure_once()
    {
        using ServerProcess server = Start("--audit");
        await server.Leads;
        using var client = new HttpClient { BaseAddress = new Uri($"http://{_http}") };
        Directory.CreateDirectory(Path.Combine(_directory, "data", "audit", $"audit-{1:D20}.jsonl"));

        for (int attempt = 0; attempt < 2; attempt++)
        {
            using HttpResponseMessage answer = await client.PostAsync(
                "/nodes", new StringContent("{}", Encoding.UTF8, "application/json"), Cancellation);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        }

        Assert.Equal("{\"nodes\":0}\n", await client.GetStringAsync("/count", Cancellation));
        Assert.Contains(
            "simgraph_node_unready{cause=\"audit-failed\"} 1", await client.GetStringAsync("/metrics", Cancellation),
            StringComparison.Ordinal);
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
        Assert.Single(server.Output.Split('\n'), static line => line.Contains("[8003]", StringComparison.Ordinal));
    }

    [Fact]
    public async Task With_tls_only_clients_with_a_certificate_are_served()
    {
        using var authority = new TestAuthority();
        TlsOptions files = authority.Issue("server");
        using ServerProcess server = Start(
            "--tls-certificate", files.CertificatePath, "--tls-key", files.KeyPath, "--tls-authority", files.AuthorityPath);
        await server.Leads;
        TlsOptions own = authority.Issue("client");
        using X509Certificate2 certificate = X509Certificate2.CreateFromPemFile(own.CertificatePath, own.KeyPath);
        using HttpClient known = Client(certificate);
        Assert.Equal("{\"nodes\":0}\n", await known.GetStringAsync("/count", Cancellation));
        using HttpClient stranger = Client(null);
        await Assert.ThrowsAsync<HttpRequestException>(() => stranger.GetStringAsync("/count", Cancellation));
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
    }

    [Fact]
    public async Task A_port_in_use_is_reported()
    {
        using ServerProcess server = Start();
        await server.Listens;
        await ServerCommandLine.AssertRunsAsync(
            6, $"{_http}", "--id", "1", "--data", Path.Combine(_directory, "other"), "--member",
            $"1=127.0.0.1:{LoopbackCluster.FreePorts(1)[0]}", "--http", $"{_http}");
        await ServerCommandLine.AssertRunsAsync(
            1, "host:port", "--id", "1", "--data", Path.Combine(_directory, "other"), "--member", $"1={_node}", "--http", "8080");
    }

    private ServerProcess Start(params string[] more)
    {
        var node = new NodeId(1);
        return new ServerProcess(
            node, ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(node, _node), Path.Combine(_directory, "data"),
            ["--http", $"{_http}", .. more]);
    }

    private HttpClient Client(X509Certificate2? certificate)
    {
#pragma warning disable CA2000 // The client disposes of it.
        var handler = new HttpClientHandler { ServerCertificateCustomValidationCallback = static (_, _, _, _) => true };
#pragma warning restore CA2000
        if (certificate is not null)
        {
            handler.ClientCertificates.Add(certificate);
        }

        return new HttpClient(handler) { BaseAddress = new Uri($"https://{_http}") };
    }
}
