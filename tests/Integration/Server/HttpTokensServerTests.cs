using System.Collections.Immutable;
using System.Net;
using System.Net.Http.Headers;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using SimGraph.Tests.Http.Access;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class HttpTokensServerTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly string _file;
    private readonly NetworkAddress _node;
    private readonly NetworkAddress _http;

    public HttpTokensServerTests()
    {
        _file = Path.Combine(_directory, "tokens");
        List<int> ports = LoopbackCluster.FreePorts(2);
        _node = new NetworkAddress("127.0.0.1", ports[0]);
        _http = new NetworkAddress("127.0.0.1", ports[1]);
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string[] Node => ["--id", "1", "--data", Path.Combine(_directory, "data"), "--member", $"1={_node}"];

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Tokens_are_required_and_reloaded_while_the_server_runs()
    {
        await File.WriteAllTextAsync(_file, $"{TokenLine.Of("ada", "read", "first")}\n", Cancellation);
        var node = new NodeId(1);
        using var server = new ServerProcess(
            node, ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(node, _node), Path.Combine(_directory, "data"), "--http",
            $"{_http}", "--http-tokens", _file);
        await server.Leads;
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync("/count", null));
        Assert.Equal(HttpStatusCode.OK, await GetAsync("/count", "first"));

        // Check readiness after a read, because the node logs its leadership before its status shows it.
        Assert.Equal(HttpStatusCode.OK, await GetAsync("/health/ready", null));
        Assert.Equal(HttpStatusCode.Forbidden, await GetAsync("/status", "first"));

        await File.WriteAllTextAsync(_file, $"{TokenLine.Of("ada", "operate", "second")}\nada", Cancellation);
        await server.LogsAsync(line => line.Contains($"are in force: {_file}:2: a line is", StringComparison.Ordinal));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync("/count", "first"));

        await File.WriteAllTextAsync(_file, TokenLine.Of("ada", "operate", "second"), Cancellation);
        await server.LogsAsync(static line => line.Contains("1 HTTP tokens are in force", StringComparison.Ordinal));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync("/count", "first"));
        Assert.Equal(HttpStatusCode.OK, await GetAsync("/status", "second"));
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
    }

    [Fact]
    public async Task An_invalid_token_file_prevents_the_start()
    {
        await File.WriteAllTextAsync(_file, "# tokens\nada admin x", Cancellation);
        await ServerCommandLine.AssertRunsAsync(
            6, $"{_file}:2: there is no role 'admin'", [.. Node, "--http", $"{_http}", "--http-tokens", _file]);
        await ServerCommandLine.AssertRunsAsync(6, $"{_file}2", [.. Node, "--http", $"{_http}", "--http-tokens", $"{_file}2"]);
        await ServerCommandLine.AssertRunsAsync(1, "--http-tokens names the tokens of --http", [.. Node, "--http-tokens", _file]);
    }

    private async Task<HttpStatusCode> GetAsync(string path, string? token)
    {
        using var client = new HttpClient { BaseAddress = new Uri($"http://{_http}") };
        client.DefaultRequestHeaders.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);
        using HttpResponseMessage answer = await client.GetAsync(path, Cancellation);
        return answer.StatusCode;
    }
}
