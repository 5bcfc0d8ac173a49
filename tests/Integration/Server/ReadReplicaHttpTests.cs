using System.Collections.Immutable;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using SimGraph.Tests.Http.Access;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class ReadReplicaHttpTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_read_replica_serves_reads_and_changes_and_refers_writes_to_the_cluster()
    {
        (NetworkAddress address, NetworkAddress publish) = ReadReplicaServerTests.Addresses();
        List<int> ports = LoopbackCluster.FreePorts(2);
        var member = new NodeId(1);
        using var server = new ServerProcess(
            member, ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(member, address), Path.Combine(_directory, "data"),
            "--publish", $"{publish}", "--http", $"127.0.0.1:{ports[0]}");
        await server.Leads;
        string tokens = Path.Combine(_directory, "tokens");
        await File.WriteAllTextAsync(tokens, TokenLine.Of("ada", "operate", "secret"), Cancellation);
        using var replica = new ServerProcess(
            "read-replica", "--from", $"{publish}", "--data", Path.Combine(_directory, "replica"), "--http", $"127.0.0.1:{ports[1]}",
            "--http-tokens", tokens);
        await replica.LogsAsync(static line => line.Contains("is Healthy", StringComparison.Ordinal));

        using HttpClient writer = Client(ports[0]);
        using HttpClient reader = Client(ports[1]);
        using HttpResponseMessage unknown = await reader.GetAsync("/count", Cancellation);
        Assert.Equal(HttpStatusCode.Unauthorized, unknown.StatusCode);
        reader.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", "secret");
        using var changes = new StreamReader(await reader.GetStreamAsync("/changes", Cancellation));
        Assert.StartsWith("{\"index\":", await changes.ReadLineAsync(Cancellation), StringComparison.Ordinal);
        using HttpResponseMessage created = await writer.PostAsync("/nodes", Body("""{"labels":["written"]}"""), Cancellation);
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);

        string? change = string.Empty;
        while (change?.Contains("create-node", StringComparison.Ordinal) is false)
        {
            change = await changes.ReadLineAsync(Cancellation);
        }

        string node = await reader.GetStringAsync(created.Headers.Location, Cancellation);
        Assert.Contains("\"labels\":[\"written\"]", node, StringComparison.Ordinal);
        Assert.Equal("{\"nodes\":1}\n", await reader.GetStringAsync("/count?label=written", Cancellation));
        Assert.Contains("\"healthy\":true", await reader.GetStringAsync("/health/ready", Cancellation), StringComparison.Ordinal);
        Assert.Contains("\"role\":\"read-replica\"", await reader.GetStringAsync("/status", Cancellation), StringComparison.Ordinal);
        Assert.Contains("simgraph_log_applied", await reader.GetStringAsync("/metrics", Cancellation), StringComparison.Ordinal);
        using HttpResponseMessage found = await reader.PostAsync("/query", Body("""{"nodes":{"label":"written"}}"""), Cancellation);
        Assert.Contains("\"results\":1,", await found.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        using HttpResponseMessage refused = await reader.PostAsync("/nodes", Body("{}"), Cancellation);
        Assert.Equal(HttpStatusCode.MisdirectedRequest, refused.StatusCode);
        Assert.Contains(
            "a read replica does not answer POST /nodes: ask a node of the cluster", await refused.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal);
        Assert.Equal(0, await replica.TerminateAsync(Cancellation));
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
    }

    [Fact]
    public async Task Options_that_a_read_replica_cannot_use_are_refused()
    {
        string[] replica = ["read-replica", "--from", "127.0.0.1:9090", "--data", Path.Combine(_directory, "replica")];
        await ServerCommandLine.AssertRunsAsync(
            1, "give --http too", [.. replica, "--tls-certificate", "a", "--tls-key", "b", "--tls-authority", "c"]);
        await ServerCommandLine.AssertRunsAsync(1, "give that too", [.. replica, "--http-tokens", "tokens"]);
    }

    private static StringContent Body(string json) => new(json, Encoding.UTF8, "application/json");

    private static HttpClient Client(int port) => new() { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
}
