// An export followed by an import yields the same graph with different ids. A transfer that is truncated, loses or repeats a line, fails or
// is cancelled reports an error and never counts as complete. Memory use stays bounded. The import applies its commands to a model, so only
// the transfer is under test.

using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Graph;

/// <summary>Exports the content of a store and imports it again.</summary>
internal sealed class GraphTransfer(IPlatform platform, GraphState model, GraphStore store, LsmSnapshot? at, IReadOnlyList<int> numbers)
{
    private const int PieceBytes = 64 << 10;
    private static readonly TimeSpan CancelAfter = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan CancellationTimeout = TimeSpan.FromSeconds(5);
    private int _drawn;

    /// <summary>Runs one transfer that either succeeds, fails, is cancelled or reads a damaged file.</summary>
    /// <exception cref="StorageViolationException">The transfer violated a guarantee.</exception>
    public async Task CheckAsync(CancellationToken stop)
    {
        var target = new TransferStream(platform, []);
        await store.ExportAsync(target, at, stop);
        byte[] file = target.Written;
        CheckChunks(file, target.LongestPiece);
        switch (Next(8))
        {
            case 0:
                await FailExportAsync(stop);
                break;
            case 1:
                int length = Next(file.Length);
                await RefuseAsync(file[..length], $"the first {length} of {file.Length} bytes", stop);
                break;
            case 2:
                await CancelAsync(
                    "an export", token => store.ExportAsync(new TransferStream(platform, []) { HangsAt = 1 }, at, token), stop);
                break;
            case 3:
                await CancelImportAsync(file, stop);
                break;
            case 4:
                await ChangeLineAsync(file, stop);
                break;
            default:
                await CompareAsync(file, stop);
                break;
        }

        platform.Probes.Reachable("storage-graph.transferred");
    }

    private static void CheckChunks(byte[] file, int longest)
    {
        int longestLine = 0;
        for (int from = 0; from < file.Length;)
        {
            int line = file.AsSpan(from).IndexOf((byte)'\n') + 1;
            Require(line > 0, "transfer-torn", "an export does not end with a line feed");
            longestLine = Math.Max(longestLine, line);
            from += line;
        }

        Require(
            longest <= PieceBytes + longestLine, "transfer-in-one-piece", $"an export of {file.Length} bytes has a chunk of {longest}");
    }

    private static void Require(bool condition, string name, string message)
    {
        if (!condition)
        {
            throw new StorageViolationException($"graph.{name}", message);
        }
    }

    private async Task FailExportAsync(CancellationToken stop)
    {
        try
        {
            await store.ExportAsync(new TransferStream(platform, []) { FailsAt = 1 }, at, stop);
        }
        catch (IOException)
        {
            return;
        }

        Require(false, "part-as-whole", "an export whose target failed reported success");
    }

    private async Task ChangeLineAsync(byte[] file, CancellationToken stop)
    {
        int inside = Next(file.Length);
        int start = file.AsSpan(..inside).LastIndexOf((byte)'\n') + 1;
        int end = inside + file.AsSpan(inside).IndexOf((byte)'\n') + 1;
        await RefuseAsync([.. file[..start], .. file[end..]], $"all lines except the one at byte {start}", stop);
        await RefuseAsync([.. file[..end], .. file[start..]], $"the lines with a duplicate at byte {start}", stop);
    }

    private async Task RefuseAsync(byte[] damaged, string what, CancellationToken stop)
    {
        try
        {
            await ImportAsync(new TransferStream(platform, damaged) { PieceBytes = DrawChunkBytes() }, stop);
        }
        catch (GraphImportException)
        {
            return;
        }

        Require(false, "part-as-whole", $"{what} were imported without an error");
    }

    private async Task CancelImportAsync(byte[] file, CancellationToken stop)
    {
        bool sourceHangs = Next(2) == 0;
        int piece = DrawChunkBytes();
        int reads = 1 + (file.Length / piece);
        var source = new TransferStream(platform, file) { PieceBytes = piece, HangsAt = sourceHangs ? 1 + Next(Math.Min(reads, 64)) : 0 };
        var imported = new GraphState();
        ulong index = 0;
        await CancelAsync(
            "an import",
            token => new GraphImport(source, async (command, applying) =>
            {
                // Like a cluster without a leader, this never answers.
                if (!sourceHangs)
                {
                    await platform.Clock.DelayAsync(TimeSpan.FromDays(1), applying);
                }

                return imported.Apply(command, ++index);
            }).ReadAsync(token),
            stop,
            mayEnd: !sourceHangs && model.NodeCount == 0 && model.ListCompleteIndexes().Count == 0);
    }

    private async Task CancelAsync(string what, Func<CancellationToken, Task> transfer, CancellationToken stop, bool mayEnd = false)
    {
        TimeSpan begun = platform.Clock.Elapsed();
        using Deadline deadline = Deadline.After(platform.Clock, CancelAfter, stop);
        try
        {
            await transfer(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Token.IsCancellationRequested)
        {
            Require(
                platform.Clock.Elapsed() - begun < CancellationTimeout, "gives-up-late",
                $"{what} ended {platform.Clock.Elapsed() - begun} after it began, but was cancelled after {CancelAfter}");
            return;
        }
        catch (GraphImportException) when (mayEnd)
        {
            return;
        }

        Require(mayEnd, "part-as-whole", $"{what} that was cancelled reported success");
    }

    private async Task CompareAsync(byte[] file, CancellationToken stop)
    {
        (GraphState imported, GraphImportSummary summary) = await ImportAsync(
            new TransferStream(platform, file) { PieceBytes = DrawChunkBytes() }, stop);
        IReadOnlyList<GraphNode> nodes = model.ListNodes();
        IReadOnlyList<GraphEdge> edges = model.ListEdges();
        Require(
            (summary.Nodes, summary.Edges, summary.Indexes) == (nodes.Count, edges.Count, model.ListCompleteIndexes().Count),
            "transfer",
            $"{summary} of {nodes.Count} nodes, {edges.Count} edges, {model.ListCompleteIndexes().Count} indexes");
        Require(imported.ListIndexes().Order().SequenceEqual(model.ListCompleteIndexes().Order()), "transfer", "the indexes differ");
        IReadOnlyList<GraphNode> newNodes = imported.ListNodes();
        var ids = new Dictionary<ElementId, ElementId>();
        for (int i = 0; i < nodes.Count; i++)
        {
            ids[nodes[i].Id] = newNodes[i].Id;
            Require(
                nodes[i].Labels.Equals(newNodes[i].Labels) && nodes[i].Properties.Equals(newNodes[i].Properties),
                "transfer",
                $"node {nodes[i].Id} was {nodes[i]}, and arrived as {newNodes[i]}");
        }

        IReadOnlyList<GraphEdge> newEdges = imported.ListEdges();
        for (int i = 0; i < edges.Count; i++)
        {
            GraphEdge expected = edges[i];
            GraphEdge edge = newEdges[i];
            Require(
                (ids[expected.From], ids[expected.To], expected.Type) == (edge.From, edge.To, edge.Type)
                    && expected.Properties.Equals(edge.Properties),
                "transfer",
                $"edge {expected.Id} was {expected}, and arrived as {edge}");
        }
    }

    private static async Task<(GraphState Imported, GraphImportSummary Summary)> ImportAsync(Stream source, CancellationToken stop)
    {
        var imported = new GraphState();
        ulong index = 0;
        GraphImportSummary summary = await new GraphImport(source, (command, _) => ValueTask.FromResult(imported.Apply(command, ++index)))
            .ReadAsync(stop);
        Require(summary.Commands == (long)index, "transfer", $"an import of {index} commands reports {summary.Commands}");
        return (imported, summary);
    }

    private int DrawChunkBytes() => Next(2) == 0 ? 1 + Next(100) : 1 + Next(100_000);

    private int Next(int bound) => numbers[_drawn++ % numbers.Count] % bound;
}
