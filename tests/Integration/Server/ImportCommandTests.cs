using System.Collections.Immutable;
using System.IO.Compression;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class ImportCommandTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Files_are_imported_once_and_exported()
    {
        var address = new NetworkAddress("127.0.0.1", LoopbackCluster.FreePorts(1)[0]);
        var self = new NodeId(1);
        using var server = new ServerProcess(
            self, ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(self, address), Path.Combine(_directory, "data"));
        await server.Listens;
        string people = await WriteAsync("people.csv", "id,name\n1,Ada\n2,=1+1\n");
        string knows = await WriteAsync("knows.csv", "from,to\n1,2\n");
        string[] import = ["import", "--to", $"{address}", $"Person={people}", $"KNOWS={knows}"];

        await ServerCommandLine.AssertRunsAsync(0, "imported 2 nodes and 1 edges", import);
        await ServerCommandLine.AssertRunsAsync(0, "these files were imported before (2 nodes and 1 edges)", import);
        await ServerCommandLine.AssertRunsAsync(
            0, "added 0 nodes and 0 edges, and matched 2 nodes and 1 edges", [.. import, "--key", "id"]);
        await ServerCommandLine.AssertRunsAsync(
            6, "bad.csv, line 2: property 'x': 'one' is not an integer", "import", "--to", $"{address}",
            await WriteAsync("bad.csv", "x:int\none\n"));
        await ServerCommandLine.AssertRunsAsync(1, "missing.csv: there is no such file", "import", "--to", $"{address}", "missing.csv");
        string appended = Path.Combine(_directory, "appended.csv.gz");
        await using (var packed = new GZipStream(File.Create(appended), CompressionMode.Compress))
        {
            await packed.WriteAsync("name\nAda\n"u8.ToArray(), TestContext.Current.CancellationToken);
        }

        await File.AppendAllTextAsync(appended, "Mary\n", TestContext.Current.CancellationToken);
        await ServerCommandLine.AssertRunsAsync(1, "other bytes follow its end", "import", "--to", $"{address}", appended);

        await ServerCommandLine.AssertRunsAsync(
            0, "\"type\":\"KNOWS\"", "export", "--from", $"{address}");
        string nodes = Path.Combine(_directory, "nodes.csv");
        await ServerCommandLine.AssertRunsAsync(1, "needs two files", "export", "--from", $"{address}", nodes);
        Assert.False(File.Exists(nodes));
        await ServerCommandLine.AssertRunsAsync(
            0, "exported 2 nodes and 1 edges", "export", "--from", $"{address}", nodes, Path.Combine(_directory, "edges.tsv"));
        string table = await File.ReadAllTextAsync(nodes, TestContext.Current.CancellationToken);
        Assert.Contains("Person,'2,'=1+1\r\n", table, StringComparison.Ordinal);
        Assert.EndsWith("\tKNOWS", File.ReadLines(Path.Combine(_directory, "edges.tsv")).Last(), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_directory, "*.partial"));
    }

    private async Task<string> WriteAsync(string name, string text)
    {
        string path = Path.Combine(_directory, name);
        await File.WriteAllTextAsync(path, text, TestContext.Current.CancellationToken);
        return path;
    }
}
