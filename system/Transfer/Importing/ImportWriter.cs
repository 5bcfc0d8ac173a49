// Packs elements into batches. Batch boundaries depend only on the elements, because a restarted import must produce the same batches.
// Changing that rule requires a new ImportRecord.Version.

using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Creates every node and edge, exactly once. Not thread-safe.</summary>
/// <param name="lanes">The lanes that apply the batches.</param>
/// <param name="operationsMax">The maximum number of operations per batch.</param>
/// <param name="applied">Called after each batch.</param>
internal sealed class ImportWriter(ImportLane[] lanes, int operationsMax, Action applied) : IElementWriter
{
    /// <summary>A batch has at most this size, unless it is a single element.</summary>
    public const int BytesMax = 256 * 1024;

    private ImportBatch? _batch;
    private long _batches;
    private int _nodes;

    public async ValueTask AddAsync(ImportFile file, SourceNode node, CancellationToken cancellationToken)
    {
        bool isLarge = node.Properties.EncodedBytes > BytesMax;
        await AddAsync(
            file, new CreateNode(node.Labels, isLarge ? PropertyMap.Empty : node.Properties),
            node.Labels.EncodedBytes + (isLarge ? 0 : node.Properties.EncodedBytes), node.Line, cancellationToken);
        _nodes++;
        if (isLarge)
        {
            await AddPropertiesAsync(
                file, node.Properties, node.Line, static (id, key, value) => new SetNodeProperty(id, key, value), cancellationToken);
        }
    }

    public async ValueTask AddAsync(
        ImportFile file, SourceEdge edge, ElementId from, ElementId to, CancellationToken cancellationToken)
    {
        bool isLarge = edge.Properties.EncodedBytes > BytesMax;
        await AddAsync(
            file, new CreateEdge(from, to, edge.Type, isLarge ? PropertyMap.Empty : edge.Properties),
            isLarge ? 0 : edge.Properties.EncodedBytes, edge.Line, cancellationToken);
        if (isLarge)
        {
            await AddPropertiesAsync(
                file, edge.Properties, edge.Line, static (id, key, value) => new SetEdgeProperty(id, key, value), cancellationToken);
        }
    }

    public async ValueTask EndBatchAsync(CancellationToken cancellationToken)
    {
        if (_batch is { } batch)
        {
            _batch = null;
            await lanes[_batches++ % lanes.Length].ApplyAsync(batch, cancellationToken);
            applied();
        }
    }

    public async Task FinishAsync(CancellationToken cancellationToken)
    {
        await EndBatchAsync(cancellationToken);
        await Join.AllAsync([.. lanes.Select(static lane => lane.FinishAsync())]);
    }

    /// <summary>Sets the properties of a large element separately, since an element may be as large as a command.</summary>
    private async ValueTask AddPropertiesAsync(
        ImportFile file, PropertyMap properties, long line, Func<ElementId, string, PropertyValue, GraphOperation> set,
        CancellationToken cancellationToken)
    {
        ImportBatch batch = _batch!;
        await FinishAsync(cancellationToken);
        foreach (KeyValuePair<string, PropertyValue> property in properties)
        {
            await AddAsync(
                file, set(batch.Last, property.Key, property.Value), property.Value.EncodedBytes, line, cancellationToken);
        }

        await EndBatchAsync(cancellationToken);
    }

    private async ValueTask AddAsync(
        ImportFile file, GraphOperation operation, long bytes, long line, CancellationToken cancellationToken)
    {
        if (_batch is { } full && (full.Count == operationsMax || full.Bytes + bytes > BytesMax))
        {
            await EndBatchAsync(cancellationToken);
        }

        _batch ??= new ImportBatch(file, _nodes);
        _batch.Add(operation, bytes, line);
    }
}
