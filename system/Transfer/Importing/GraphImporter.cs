// Imports files into a cluster exactly once. An import has a name, by default a hash of its files, and the graph records what has been
// applied under that name (ImportRecord, ImportLane). A restarted import reads its files again and skips the recorded batches.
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

    /// <summary>Memory for the ids of all nodes. Files that need more are refused.</summary>
    public long IdBytesMax { get; init; } = long.MaxValue;

    /// <summary>What to do with elements of an earlier import that this one would duplicate; null refuses the import.</summary>
    public EarlierElements? Earlier { get; init; }

    /// <summary>The record of an import that <see cref="EarlierElements.Delete"/> may delete although the files only resemble it.</summary>
    public ElementId Replaced { get; init; }

    /// <summary>Imports the files, or the part that is still missing.</summary>
    /// <param name="files">The files, in import order.</param>
    /// <param name="name">A different name imports the same files again; null for the default.</param>
    /// <param name="cancellationToken">Cancels the import.</param>
    /// <exception cref="ImportException">A file is invalid and nothing was applied, or the cluster refused a line.</exception>
    /// <exception cref="RequestRefusedException">The import would duplicate elements of an earlier one.</exception>
    public async Task<ImportSummary> ImportAsync(
        IReadOnlyList<ImportFile> files, string? name, CancellationToken cancellationToken)
    {
        ImportSource[] sources = [.. files.Select(ImportSource.Of)];
        ImportPlan plan = await ImportPlan.ReadAsync(sources, IdBytesMax, progress, cancellationToken);
        await IndexBuild.CheckValuesAsync(connections[0], plan, cancellationToken);
        string hash = await HashAsync(files, name, cancellationToken);
        EarlierImports earlier = new(connections[0], plan, name, Earlier, Replaced);
        ImportRecord record = await earlier.OpenAsync(hash, cancellationToken);
        foreach (IndexDefinition index in plan.Indexes)
        {
            await IndexBuild.RunAsync(connections[0], index, cancellationToken);
        }

        if (record.IsDone)
        {
            return await CompleteAsync(before: 0, commands: 0, created: null);
        }

        var nodes = new ElementId[plan.Nodes];
        var lanes = new ImportLane[RecordFormat.Lanes];
        for (int i = 0; i < lanes.Length; i++)
        {
            lanes[i] = new ImportLane(i, record.Id, connections[i % connections.Count], nodes);
            await lanes[i].LoadAsync(cancellationToken);
        }

        long before = lanes.Sum(static lane => (long)lane.Applied);
        long batches;
        try
        {
            batches = await WriteAsync(sources, plan, nodes, lanes, cancellationToken);
        }
        catch (RequestRefusedException)
        {
            // Another client may have completed the same import and removed the markers that this one needs.
            if (await record.ReloadAsync(cancellationToken) is not { IsDone: true, IsUsable: true })
            {
                throw;
            }

            return await CompleteAsync(before: 0, commands: 0, created: null);
        }

        return await CompleteAsync(before, batches, new ImportedElements(connections[0], lanes.SelectMany(static lane => lane.Batches)));

        async Task<ImportSummary> CompleteAsync(long before, long commands, ImportedElements? created) => new(
            plan.Nodes, plan.Edges, before, commands, WasDone: created is null, await record.CompleteAsync(created, cancellationToken),
            plan.Ignored)
        {
            Deleted = earlier.Deleted,
        };
    }

    /// <summary>Computes the hash for the record. It depends on the content of the files, not on their location.</summary>
    private async Task<string> HashAsync(IReadOnlyList<ImportFile> files, string? name, CancellationToken cancellationToken)
    {
        byte[] block = new byte[HashBlockBytes];
        XxHash128 hash = new();
        hash.Append(Encoding.UTF8.GetBytes($"{Version} {batchOperations} {name}"));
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

    private async Task<long> WriteAsync(
        ImportSource[] sources, ImportPlan plan, ElementId[] nodes, ImportLane[] lanes, CancellationToken cancellationToken)
    {
        ImportWriter writer = new(lanes, batchOperations, () => Report(plan));
        try
        {
            foreach (ImportSource source in sources)
            {
                await WriteNodesAsync(source, plan, writer, cancellationToken);
            }

            await writer.FinishAsync(cancellationToken);
            foreach (ImportSource source in sources)
            {
                await WriteEdgesAsync(source, plan, nodes, writer, cancellationToken);
            }

            await writer.FinishAsync(cancellationToken);
            return writer.Batches;
        }
        catch
        {
            // No request may outlive the import. Only the first failure is reported.
            await EndAsync(lanes);
            throw;
        }
    }

    private async Task WriteNodesAsync(ImportSource source, ImportPlan plan, ImportWriter writer, CancellationToken cancellationToken)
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

    private async Task WriteEdgesAsync(
        ImportSource source, ImportPlan plan, ElementId[] nodes, ImportWriter writer, CancellationToken cancellationToken)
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
        progress?.Report(new ImportProgress(IsChecking: false, _nodes, _edges, plan.Nodes, plan.Edges));
}
