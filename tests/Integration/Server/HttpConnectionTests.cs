// Sends a real server raw requests that HttpClient cannot produce.

using System.Collections.Immutable;
using System.Net.Sockets;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class HttpConnectionTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly List<TcpClient> _clients = [];
    private readonly int _nodePort;
    private readonly int _httpPort;

    public HttpConnectionTests()
    {
        List<int> ports = LoopbackCluster.FreePorts(2);
        (_nodePort, _httpPort) = (ports[0], ports[1]);
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _clients.ForEach(static client => client.Dispose());
        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task Requests_of_every_form_are_understood()
    {
        using ServerProcess server = Start("[::]", "--audit", "--http-host", "graph.example.com");
        await server.Leads;
        string created = await AskAsync("POST http://graph.example.com/nodes?acknowledgement=all HTTP/1.1\r\nHost: other.example", "{}");
        Assert.StartsWith("HTTP/1.1 201 ", created, StringComparison.Ordinal);
        string root = await AskAsync("GET http://graph.example.com HTTP/1.1\r\nHost: graph.example.com");
        Assert.StartsWith("HTTP/1.1 200 ", root, StringComparison.Ordinal);
        Assert.StartsWith("HTTP/1.1 204 ", await AskAsync("OPTIONS * HTTP/1.1\r\nHost: a"), StringComparison.Ordinal);

        string head = await AskAsync("HEAD /count HTTP/1.1\r\nHost: a");
        Assert.Contains("\r\nContent-Length: 12\r\n", head, StringComparison.Ordinal);
        Assert.EndsWith("\r\n\r\n", head, StringComparison.Ordinal);

        // The host in the request target takes precedence over the Host header.
        string rebound = await AskAsync("GET http://page.example/count HTTP/1.1\r\nAccept-Language: en\r\nHost: localhost");
        Assert.StartsWith("HTTP/1.1 403 ", rebound, StringComparison.Ordinal);

        string metrics = await AskAsync("GET /metrics HTTP/1.1\r\nAccept-Language: en\r\nHost: page.example");
        Assert.StartsWith("HTTP/1.1 403 ", metrics, StringComparison.Ordinal);

        string audit = await AskAsync("GET /audit HTTP/1.1\r\nHost: a");
        Assert.Contains("\"actor\":\"127.0.0.1\"", audit, StringComparison.Ordinal);
        Assert.Contains("\"resource\":\"/nodes?acknowledgement=all\"", audit, StringComparison.Ordinal);
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
    }

    [Fact]
    public async Task A_malformed_or_stalled_body_is_reported()
    {
        using ServerProcess server = Start("127.0.0.1");
        await server.Leads;
        const string Begin = "POST /nodes HTTP/1.1\r\nHost: a\r\nConnection: close\r\n";
        Task<string> malformed = ReadAsync(await SendAsync($"{Begin}Transfer-Encoding: chunked\r\n\r\nno number\r\n"));
        Task<string> stalled = ReadAsync(await SendAsync($"{Begin}Content-Length: 100\r\n\r\n{{"));
        Assert.StartsWith("HTTP/1.1 400 ", await malformed, StringComparison.Ordinal);
        Assert.Contains("body-malformed", await malformed, StringComparison.Ordinal);
        Assert.StartsWith("HTTP/1.1 408 ", await stalled, StringComparison.Ordinal);
        Assert.Contains("body-too-slow", await stalled, StringComparison.Ordinal);
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
    }

    [Fact]
    public async Task A_stop_does_not_wait_for_incomplete_requests()
    {
        using ServerProcess server = Start("127.0.0.1");
        await server.Leads;
        TcpClient idle = await SendAsync("GET /count HTTP/1.1\r\nHost: a\r\n\r\n");
        await idle.GetStream().ReadExactlyAsync(new byte[1], Cancellation);
        await SendAsync("GET /count HTTP/1.1\r\nHost: a\r\n");
        await SendAsync("POST /nodes HTTP/1.1\r\nHost: a\r\nContent-Length: 100\r\n\r\n{");
        TcpClient follower = await SendAsync("GET /changes HTTP/1.1\r\nHost: a\r\n\r\n");
        await follower.GetStream().ReadExactlyAsync(new byte[1], Cancellation);

        Assert.Equal(0, await server.TerminateAsync(Cancellation));

        // The server logs this warning if its wait for a request times out.
        Assert.DoesNotContain("HTTP requests did not end within", server.Output, StringComparison.Ordinal);
        Assert.Contains("\"stopping\"", await ReadAsync(follower), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_body_without_a_length_may_be_as_long_as_the_limit_and_no_longer()
    {
        using ServerProcess server = Start("127.0.0.1");
        await server.Leads;
        const int Limit = 8 * 1024 * 1024;
        foreach ((int length, int status) in ((int, int)[])[(Limit, 201), (Limit + 1, 413)])
        {
            const string Head = "POST /nodes HTTP/1.1\r\nHost: a\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n";
            TcpClient client = await SendAsync($"{Head}{length:x}\r\n{"{}".PadRight(length)}\r\n0\r\n\r\n");
            using var reader = new StreamReader(client.GetStream());
            Assert.StartsWith($"HTTP/1.1 {status} ", await reader.ReadLineAsync(Cancellation), StringComparison.Ordinal);
        }
    }

    private ServerProcess Start(string host, params string[] more)
    {
        var node = new NodeId(1);
        return new ServerProcess(
            node,
            ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(node, new NetworkAddress("127.0.0.1", _nodePort)),
            Path.Combine(_directory, "data"),
            ["--http", $"{host}:{_httpPort}", .. more]);
    }

    private async Task<string> AskAsync(string head, string body = "") =>
        await ReadAsync(await SendAsync($"{head}\r\nConnection: close\r\nContent-Length: {body.Length}\r\n\r\n{body}"));

    private async Task<TcpClient> SendAsync(string request)
    {
        var client = new TcpClient();
        _clients.Add(client);
        await client.ConnectAsync("127.0.0.1", _httpPort, Cancellation);
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(request), Cancellation);
        return client;
    }

    private static async Task<string> ReadAsync(TcpClient client)
    {
        using var reader = new StreamReader(client.GetStream());
        return await reader.ReadToEndAsync(Cancellation);
    }
}
