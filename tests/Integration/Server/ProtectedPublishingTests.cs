using System.Text.Json;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Conformance;
using SimGraph.Tests.Http.Access;
using SimGraph.Tests.Replication;
using SimGraph.Tests.Runtime.Tls;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>Tests the ports of --publish on a server with TLS, tokens or CURVE keys.</summary>
public sealed class ProtectedPublishingTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly TestAuthority _authority = new();
    private readonly (NetworkAddress Server, NetworkAddress Publish) _addresses = ReadReplicaServerTests.Addresses();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string[] Node =>
        ["--id", "1", "--data", FoundedFolder.At(PathOf("data"), _addresses.Server), "--member", $"1={_addresses.Server}"];

    public void Dispose()
    {
        _authority.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    [Theory]
    [InlineData("none", null, true)]
    [InlineData("none", "--publish-writes=false", false)]
    [InlineData("tls", null, false)]
    [InlineData("tokens", null, false)]
    [InlineData("keys", null, false)]
    [InlineData("tls", "--publish-writes", true)]
    [InlineData("tokens", "--publish-writes", true)]
    public async Task The_forwarding_port_of_a_protected_node_is_open_only_on_request(string protection, string? option, bool isOpen)
    {
        using ServerProcess server = Start([.. OptionsOf(protection), "--open-publish-ports", .. option is null ? [] : new[] { option }]);
        await LogsAsync(server, " publishes at ");
        if (isOpen)
        {
            await AssertForwardedWriteIsAppliedAsync(keys: null);
        }
        else
        {
            NetworkException refusal = await Assert.ThrowsAsync<NetworkException>(
                async () => await new SocketNetwork().ConnectAsync(Port(2), Cancellation));
            Assert.Equal(NetworkError.Refused, refusal.Error);
            await LogsAsync(server, "--publish-writes opens it");
        }

        Assert.Equal(0, await server.TerminateAsync(Cancellation));
        Assert.DoesNotContain("bypasses", server.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Configured_keys_admit_the_listed_replica_and_writer_but_no_other_replica()
    {
        await ServerCommandLine.AssertRunsAsync(0, "node.pub", "generate-key", "--file", PathOf("node"));
        CurveKeyFile.Generate(PathOf("listed"));
        CurveKeyFile.Generate(PathOf("other"));
        string settings = JsonSerializer.Serialize(
            new { CurveKey = PathOf("node"), CurveClients = PathOf("listed.pub"), PublishWrites = true });
        await File.WriteAllTextAsync(PathOf("server.json"), settings, Cancellation);
        using ServerProcess server = Start("--config", PathOf("server.json"));
        await LogsAsync(server, " publishes at ");
        using ServerProcess other = StartReplica("other");
        await LogsAsync(other, "follows from entry");

        await AssertForwardedWriteIsAppliedAsync(
            new CurveKeys(CurveKeyFile.ReadSecret(PathOf("listed")), CurveKeyFile.ReadPublic(PathOf("node.pub"))));
        using ServerProcess listed = StartReplica("listed");
        await listed.LogsAsync(static line =>
            line.Contains("has applied entry", StringComparison.Ordinal) && !line.Contains("entry 0 ", StringComparison.Ordinal));

        Assert.Equal(0, await other.TerminateAsync(Cancellation));
        Assert.Contains("has applied entry 0 of 0", other.Output, StringComparison.Ordinal);
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
        Assert.Equal(0, await listed.TerminateAsync(Cancellation));
    }

    [Theory]
    [InlineData("tls")]
    [InlineData("tokens")]
    public Task A_protected_node_does_not_publish_without_keys(string protection) => ServerCommandLine.AssertRunsAsync(
        1, "give --curve-key", [.. Node, "--publish", $"{_addresses.Publish}", .. OptionsOf(protection)]);

    [Fact]
    public async Task Incomplete_or_wrong_key_options_prevent_the_start()
    {
        string[] keys = OptionsOf("keys");
        string[] publishing = [.. Node, "--publish", $"{_addresses.Publish}"];
        await ServerCommandLine.AssertRunsAsync(1, "go together", [.. publishing, .. keys[..2]]);
        await ServerCommandLine.AssertRunsAsync(1, "ports of --publish", [.. Node, .. keys]);
        await ServerCommandLine.AssertRunsAsync(1, "cannot be read", [.. publishing, .. keys[..3], PathOf("missing")]);
    }

    private static Task LogsAsync(ServerProcess process, string text) =>
        process.LogsAsync(line => line.Contains(text, StringComparison.Ordinal));

    private string PathOf(string name) => Path.Combine(_directory, name);

    private NetworkAddress Port(int offset) => _addresses.Publish with { Port = _addresses.Publish.Port + offset };

    private ServerProcess Start(params string[] options) =>
        new([.. Node, "--heartbeat-ms", "50", "--election-timeout-ms", "300", "--publish", $"{_addresses.Publish}", .. options]);

    private ServerProcess StartReplica(string name) => new(
        new Dictionary<string, string> { ["SIMGRAPH_CURVE_KEY"] = PathOf(name), ["SIMGRAPH_CURVE_SERVER"] = PathOf("node.pub") },
        "read-replica", "--from", $"{_addresses.Publish}", "--data", PathOf($"{name}-data"));

    private string[] OptionsOf(string protection)
    {
        switch (protection)
        {
            case "tls":
                TlsOptions tls = _authority.Issue("server");
                return ["--tls-certificate", tls.CertificatePath, "--tls-key", tls.KeyPath, "--tls-authority", tls.AuthorityPath];
            case "tokens":
                File.WriteAllText(PathOf("tokens"), TokenLine.Of("ada", "operate", "secret"));
                return ["--http", $"127.0.0.1:{LoopbackCluster.FreePorts(1)[0]}", "--http-tokens", PathOf("tokens")];
            case "keys":
                return ["--curve-key", PathOf("node"), "--curve-clients", CurveKeyFile.Generate(PathOf("node"))];
            default:
                return [];
        }
    }

    private async Task AssertForwardedWriteIsAppliedAsync(CurveKeys? keys)
    {
        await using var sockets = new NetMqSockets { Keys = keys };
        var client = new ForwardingClient(
            new LoopbackPlatform("client", new SocketNetwork(), sockets),
            new ForwardingOptions { Name = "client", Targets = [new ForwardingTarget(Port(2), Port(1))] });
        try
        {
            var command = new GraphCommand(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));
            Assert.True((await client.WriteAsync(command, Cancellation)).IsApplied);
        }
        finally
        {
            await client.StopAsync();
        }
    }
}
