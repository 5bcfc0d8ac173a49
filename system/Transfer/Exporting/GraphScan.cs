// What an export has of one state: everything but the records of imports, and the edges that these had while they were not complete.

using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Exporting;

/// <summary>Writes one state of a graph store. Used once.</summary>
/// <param name="store">The graph.</param>
/// <param name="at">Its state.</param>
/// <param name="drain">Awaited after each element, to pass on what was written; null if the target blocks instead.</param>
internal sealed class GraphScan(GraphStore store, LsmSnapshot at, Func<ValueTask>? drain = null)
{
    private static readonly ElementId Last = new(ulong.MaxValue - 1);
    private readonly HashSet<ElementId> _records = [];

    /// <summary>Writes all of it; returns how much there was.</summary>
    public async Task<GraphContent> WriteAsync(GraphFileWriter writer, CancellationToken cancellationToken)
    {
        long nodes = await ScanNodesAsync(writer.Survey, cancellationToken);
        long edges = await ScanEdgesAsync(writer.Survey, cancellationToken);
        GraphContent content = new(nodes, edges, store.Indexes);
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
            page = await store.ListNodesAsync(first, Last, GraphLimits.ElementsPerAnswerMax, at, cancellationToken);
            foreach (GraphNode node in page.Nodes)
            {
                first = new ElementId(node.Id.Value + 1);
                if (node.Labels.Contains(ImportRecord.Label))
                {
                    _records.Add(node.Id);
                    continue;
                }

                count++;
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
            page = await store.ListEdgesAsync(first, Last, GraphLimits.ElementsPerAnswerMax, at, cancellationToken);
            foreach (GraphEdge edge in page.Edges)
            {
                first = new ElementId(edge.Id.Value + 1);
                if (!_records.Contains(edge.From) && !_records.Contains(edge.To))
                {
                    count++;
                    take(edge);
                    await (drain?.Invoke() ?? default);
                }
            }
        }
        while (page.More);

        return count;
    }
}
