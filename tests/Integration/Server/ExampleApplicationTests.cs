using System.Collections.Immutable;
using System.Diagnostics;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using SimGraph.Tests.Http.Access;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>Runs the Python example against a real node and a read replica.</summary>
public sealed class ExampleApplicationTests : IDisposable
{
    private const string Expected = """
        import: 4 nodes, 3 edges, repeated: False
        import: 4 nodes, 3 edges, repeated: True
        5 <= price < 15: Emma, Odyssey, Ulysses
        path: Emma, Ulysses, Odyssey
        epic: 2 titles, 6 in stock
        novel: 2 titles, 4 in stock
        nearest: Odyssey, Aeneid
        highest rank: Odyssey
        write with a read token: role-missing
        upsert: created updated
        card: '9007199254740993'
        export: Emma, Ulysses, Odyssey, Aeneid

        """;

    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task The_bookshop_example_prints_the_expected_output()
    {
        (NetworkAddress address, NetworkAddress publish) = ReadReplicaServerTests.Addresses();
        string[] http = [.. LoopbackCluster.FreePorts(2).Select(static port => $"127.0.0.1:{port}")];
        string tokens = Path.Combine(_directory, "tokens");
        await File.WriteAllLinesAsync(tokens, [TokenLine.Of("shop", "write", "w"), TokenLine.Of("guest", "read", "r")], Cancellation);
        var member = new NodeId(1);
        using var server = new ServerProcess(
            member, ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(member, address), Path.Combine(_directory, "data"),
            "--publish", $"{publish}", "--open-publish-ports", "--http", http[0], "--http-tokens", tokens);
        await server.Leads;
        using var replica = new ServerProcess(
            "read-replica", "--from", $"{publish}", "--data", Path.Combine(_directory, "replica"), "--http", http[1],
            "--http-tokens", tokens);
        await replica.LogsAsync(static line => line.Contains("is Healthy", StringComparison.Ordinal));

        string script = RepositoryFiles.Find("system", "Server", "examples", "bookshop.py");
        (int exitCode, string output, string errors) = await TestProcess.RunAsync(
            new ProcessStartInfo("python3", [script, $"http://{http[0]}", $"http://{http[1]}"])
            {
                Environment = { ["WRITE_TOKEN"] = "w", ["READ_TOKEN"] = "r", ["no_proxy"] = "127.0.0.1" },
            });

        Assert.True(exitCode == 0, output + errors);
        Assert.Equal(Expected, output, ignoreLineEndingDifferences: true);
        Assert.Equal(0, await replica.TerminateAsync(Cancellation));
        Assert.Equal(0, await server.TerminateAsync(Cancellation));
    }
}
