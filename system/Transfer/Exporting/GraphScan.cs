// An export contains everything in one snapshot except the records of imports and their markers. A record that a client
// has linked is exported, because the client's edge needs it.

using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Exporting;

/// <summary>Exports one snapshot of a graph store. Used once.</summary>
/// <param name="store">The graph.</param>
/// <param name="at">The snapshot to read.</param>
/// <param name="drain">Awaited after each element to flush the output; null if the target blocks instead.</param>
/// <param name="reader">Charges the memory of the export; null for no limit.</param>
internal sealed class GraphScan(GraphStore store, LsmSnapshot at, Func<ValueTask>? drain = null, BudgetedReader? reader = null)
{
    // An escaped byte takes up to six characters, which pass through strings and buffers that double as they grow.
    private const int TextBytesPerByte = 32;

    private static readonly ElementId Last = new(ulong.MaxValue - 1);
    private readonly HashSet<ElementId> _records = [];
    private readonly SortedSet<ElementId> _linked = [];
    private readonly BudgetedReader _reader = reader ?? BudgetedReader.Unlimited();
    private readonly MemoryPeak _text = new(reader?.Memory ?? MemoryLease.Unlimited);

    /// <summary>Writes the graph and returns a summary of it.</summary>
    public async Task<GraphContent> WriteAsync(GraphFileWriter writer, CancellationToken cancellationToken)
    {
        writer.Memory = _reader.Memory;
        long nodes = await ScanNodesAsync(writer.Survey, cancellationToken);
        long edges = await ScanEdgesAsync(writer.Survey, cancellationToken);
        foreach (ElementId record in _linked)
        {
            nodes++;
            writer.Survey(((NodeAnswer)await _reader.AskAsync(store, new GetNode(record), at, cancellationToken)).Node!);
        }

        IReadOnlyList<IndexStatus> indexes = await store.ListIndexesAsync(at, cancellationToken);
        GraphContent content =
            new(nodes, edges, [.. indexes.Where(static one => one.BuiltTo is null).Select(static one => one.Definition)]);
        writer.Begin(content);
        await ScanNodesAsync(writer.Write, cancellationToken);
        await ScanEdgesAsync(writer.Write, cancellationToken);
        writer.End();
        return content;
    }

    private async Task<long> ScanNodesAsync(Action<GraphNode> take, CancellationToken cancellationToken)
    {
        long count = 0;
        ElementId first = default;
        NodePage page;
        do
        {
            page = await _reader.ListNodesAsync(store, first, Last, GraphLimits.ElementsPerAnswerMax, at, cancellationToken);
            foreach (GraphNode node in page.Nodes)
            {
                first = new ElementId(node.Id.Value + 1);
                if (RecordFormat.IsRecord(node) && !_linked.Contains(node.Id))
                {
                    _records.Add(node.Id);
                    continue;
                }

                count++;
                _text.Raise(TextBytesPerByte * MemorySize.Of(node));
                take(node);
                await (drain?.Invoke() ?? default);
            }
        }
        while (page.More);

        return count;
    }

    private async Task<long> ScanEdgesAsync(Action<GraphEdge> take, CancellationToken cancellationToken)
    {
        long count = 0;
        ElementId first = default;
        EdgePage page;
        do
        {
            page = await _reader.ListEdgesAsync(store, first, Last, GraphLimits.ElementsPerAnswerMax, at, cancellationToken);
            foreach (GraphEdge edge in page.Edges)
            {
                first = new ElementId(edge.Id.Value + 1);
                if (!_records.Contains(edge.From) || !RecordFormat.IsMarker(edge))
                {
                    NoteLink(edge.From);
                    NoteLink(edge.To);
                    count++;
                    _text.Raise(TextBytesPerByte * MemorySize.Of(edge));
                    take(edge);
                    await (drain?.Invoke() ?? default);
                }
            }
        }
        while (page.More);

        return count;
    }

    private void NoteLink(ElementId node)
    {
        if (_records.Contains(node))
        {
            _linked.Add(node);
        }
    }
}
