// Imports files into a cluster. Without a key, every row is added exactly once: the import has a name, by default a hash of its files, and
// the graph records what has been applied under that name (ImportRecord, ImportLane). A restarted import reads its files again and skips
// the recorded batches. With a key, every row is matched with the graph (KeyedWriter), so a restarted import simply writes all rows again.
//
// Concurrency model: the caller's task, plus one request in flight per lane. Memory: an id and a few numbers per node, and one batch per
// lane.

using System.IO.Hashing;
using System.Text;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Imports files. Used once.</summary>
/// <param name="connections">Clients of the cluster; at most eight are used.</param>
/// <param name="progress">Receives progress reports; may be null.</param>
/// <param name="batchOperations">The number of nodes or edges per batch.</param>
internal sealed class GraphImporter(
    IReadOnlyList<IGraphConnection> connections, IProgress<ImportProgress>? progress = null, int batchOperations = 1024)
{
    /// <summary>A part of the hash. It stays the same, so that the imports of earlier releases are recognized.</summary>
    private const int Version = 1;

    private const int HashBlockBytes = 4096;
    private long _nodes;
    private long _edges;
    private bool _isChecking;

    /// <summary>Memory for the ids of all nodes. Files that need more are refused.</summary>
    public long IdBytesMax { get; init; } = long.MaxValue;

    /// <summary>Identifies the nodes of the files in the graph; null adds all of them.</summary>
    public ImportKeys? Keys { get; init; }

    /// <summary>Imports the files, or the part that is still missing.</summary>
    /// <param name="files">The files, in import order.</param>
    /// <param name="name">A different name imports the same files again; null for the default.</param>
    /// <param name="cancellationToken">Cancels the import.</param>
    /// <exception cref="ImportException">A file is invalid and nothing was applied, or the cluster refused a line.</exception>
    /// <exception cref="RequestRefusedException">The import would leave a part out, or cannot say which nodes it means.</exception>
    public async Task<ImportSummary> ImportAsync(
        IReadOnlyList<ImportFile> files, string? name, CancellationToken cancellationToken)
    {
        ImportPlan plan = await ImportPlan.ReadAsync(files, Keys, IdBytesMax, progress, cancellationToken);
        await IndexBuild.CheckValuesAsync(connections[0], plan, cancellationToken);
        List<IgnoredCount> differences = await plan.Kinds.CompareAsync(connections[0], cancellationToken);
        ImportSummary summary = new(plan.Nodes, plan.Edges, [.. plan.Ignored, .. differences]);
        ImportRecord? record = Keys is { Edges: not EdgeRule.Add } ? null
            : await EarlierImport.OpenAsync(connections[0], plan, await HashAsync(files, name, cancellationToken), cancellationToken);
        foreach (IndexDefinition index in plan.Indexes)
        {
            await IndexBuild.RunAsync(connections[0], index, cancellationToken);
        }

        var nodes = new ElementId[plan.Nodes + plan.OtherEnds.Count];
        summary = Keys is null ? summary : await MatchAsync(summary, Keys, plan, nodes, cancellationToken);
        return record is null ? summary : await AddAsync(summary, record, plan, nodes, cancellationToken);
    }

    /// <summary>Writes the nodes by their keys, and the edges that the graph lacks, unless all of them are to be added.</summary>
    private async Task<ImportSummary> MatchAsync(
        ImportSummary summary, ImportKeys keys, ImportPlan plan, ElementId[] nodes, CancellationToken cancellationToken)
    {
        GraphLookup graph = new(connections, keys);
        EdgeMatcher edges = new(graph, keys.Edges, plan.Edges);
        KeyedWriter writer = new(connections[0], graph, edges, keys, nodes, batchOperations, () => Report(plan));
        await writer.StartAsync(cancellationToken);

        // An end that no row can provide is looked up first, so that a wrong one leaves the graph unchanged.
        HashSet<string> provided = [.. plan.NodeKeys.Select(static key => key.Text)];
        await graph.FindEndsAsync(plan, nodes, key => !keys.CreatesEnds && !provided.Contains(key.Text), cancellationToken);
        foreach (KeyedPass pass in (KeyedPass[])[KeyedPass.Find, KeyedPass.Write])
        {
            writer.Begin(pass, ElementKind.Node);
            (_nodes, _isChecking) = (0, pass != KeyedPass.Write);
            await WriteNodesAsync(plan, writer, cancellationToken);
            foreach ((ImportFile file, string id, long line) in keys.CreatesEnds ? plan.OtherEnds : [])
            {
                await writer.AddEndAsync(file, id, line, cancellationToken);
            }

            await writer.FinishAsync(cancellationToken);
        }

        await graph.FindEndsAsync(plan, nodes, static _ => true, cancellationToken);
        foreach (KeyedPass pass in keys.Edges == EdgeRule.Add ? [] : Enum.GetValues<KeyedPass>())
        {
            writer.Begin(pass, ElementKind.Edge);
            (_edges, _isChecking) = (0, pass != KeyedPass.Write);
            bool isNeeded = pass != KeyedPass.Check || edges.HasDoubts;
            await (isNeeded ? WriteEdgesAsync(plan, nodes, writer, cancellationToken) : Task.CompletedTask);
        }

        return summary with { Added = writer.Added, Matched = writer.Matched, Index = await writer.CompleteAsync(cancellationToken) };
    }

    /// <summary>Adds the elements that were not matched with the graph, unless the record shows that they are there.</summary>
    private async Task<ImportSummary> AddAsync(
        ImportSummary summary, ImportRecord record, ImportPlan plan, ElementId[] nodes, CancellationToken cancellationToken)
    {
        if (record.IsDone)
        {
            return summary with { WasDone = true, Index = await record.CompleteAsync(elements: null, cancellationToken) };
        }

        var lanes = new ImportLane[RecordFormat.Lanes];
        for (int i = 0; i < lanes.Length; i++)
        {
            lanes[i] = new ImportLane(i, record.Id, connections[i % connections.Count], nodes);
            await lanes[i].LoadAsync(cancellationToken);
        }

        long before = lanes.Sum(static lane => (long)lane.Applied);
        try
        {
            await WriteAsync(plan, nodes, lanes, cancellationToken);
        }
        catch (RequestRefusedException)
        {
            // Another client may have completed the same import and removed the markers that this one needs.
            if (await record.ReloadAsync(cancellationToken) is not { IsDone: true } done || !done.IsUsableFor(plan))
            {
                throw;
            }

            return await AddAsync(summary, done, plan, nodes, cancellationToken);
        }

        ulong index = await record.CompleteAsync(new ImportedElements(lanes.SelectMany(static lane => lane.Batches)), cancellationToken);
        return summary with { Added = (Keys is null ? plan.Nodes : summary.Added.Nodes, plan.Edges), Before = before, Index = index };
    }

    /// <summary>Computes the hash for the record. It depends on the content of the files, not on their location.</summary>
    private async Task<string> HashAsync(IReadOnlyList<ImportFile> files, string? name, CancellationToken cancellationToken)
    {
        byte[] block = new byte[HashBlockBytes];
        XxHash128 hash = new();
        hash.Append(Encoding.UTF8.GetBytes($"{Version} {batchOperations} {name}{(Keys is null ? "" : $"\0{Keys.Text}")}"));
        foreach (ImportFile file in files)
        {
            await file.RewindAsync(cancellationToken);
            using Stream stream = file.Open();
            XxHash128 content = new();
            while (stream.Read(block) is > 0 and int read)
            {
                content.Append(block.AsSpan(0, read));
                await file.ReadAheadAsync(cancellationToken);
            }

            hash.Append(Encoding.UTF8.GetBytes($"\0{file.Format} {file.Tag}\0"));
            hash.Append(content.GetCurrentHash());
        }

        return Convert.ToHexStringLower(hash.GetCurrentHash());
    }

    private async Task WriteAsync(ImportPlan plan, ElementId[] nodes, ImportLane[] lanes, CancellationToken cancellationToken)
    {
        ImportWriter writer = new(lanes, batchOperations, () => Report(plan));
        try
        {
            await (Keys is null ? WriteNodesAsync(plan, writer, cancellationToken) : Task.CompletedTask);
            await WriteEdgesAsync(plan, nodes, writer, cancellationToken);
        }
        catch
        {
            // No request may outlive the import. Only the first failure is reported.
            await EndAsync(lanes);
            throw;
        }
    }

    private async Task WriteNodesAsync(ImportPlan plan, IElementWriter writer, CancellationToken cancellationToken)
    {
        foreach (ImportSource source in plan.Sources)
        {
            ValueTask WriteNodeAsync(SourceNode node)
            {
                if (_nodes == plan.Nodes || (node.Id is { } id && plan.NumberOf(source.File, id, node.Line) != _nodes))
                {
                    throw new ImportException(source.File.Name, node.Line, "the file was changed while it was imported");
                }

                _nodes++;
                return writer.AddAsync(source.File, node, cancellationToken);
            }

            // Edge endpoints are numbered in the order of their first occurrence.
            await (plan.EdgeLists.Contains(source)
                ? source.ReadEndsAsync(
                    end => plan.NumberOf(source.File, end.Id!, end.Line) < _nodes ? default : WriteNodeAsync(end), cancellationToken)
                : source.ReadNodesAsync(WriteNodeAsync, cancellationToken));
            await writer.EndBatchAsync(cancellationToken);
        }

        await writer.FinishAsync(cancellationToken);
    }

    private async Task WriteEdgesAsync(ImportPlan plan, ElementId[] nodes, IElementWriter writer, CancellationToken cancellationToken)
    {
        foreach (ImportSource source in plan.Sources)
        {
            ValueTask WriteEdgeAsync(SourceEdge edge)
            {
                _edges++;
                ElementId from = nodes[plan.NumberOf(source.File, edge.From, edge.Line)];
                ElementId to = nodes[plan.NumberOf(source.File, edge.To, edge.Line)];
                return writer.AddAsync(source.File, edge, from, to, cancellationToken);
            }

            await source.ReadEdgesAsync(WriteEdgeAsync, cancellationToken);
            await writer.EndBatchAsync(cancellationToken);
        }

        await writer.FinishAsync(cancellationToken);
    }

    private static async Task EndAsync(ImportLane[] lanes)
    {
        try
        {
            await Join.AllAsync([.. lanes.Select(static lane => lane.FinishAsync())]);
        }
#pragma warning disable CA1031 // The caller rethrows the first failure.
        catch (Exception)
#pragma warning restore CA1031
        {
        }
    }

    private void Report(ImportPlan plan) =>
        progress?.Report(new ImportProgress(_isChecking, _nodes, _edges, plan.Nodes, plan.Edges));
}
