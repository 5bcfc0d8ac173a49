using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Collects the nodes of a search, runs its algorithm on them, and sorts the results. Used once.</summary>
internal sealed class AlgorithmRun(ElementReader reader, GraphSearch search, GraphAlgorithm algorithm, CancellationToken cancellation)
{
    private readonly List<ElementId> _nodes = [];
    private readonly List<ElementId> _sources = [];

    public ValueTask<bool> AddAsync(GraphElement node)
    {
        reader.Budget.Remember(SearchBudget.ListedIdBytes);
        _nodes.Add(node.Id);
        if (algorithm.From is { } from && from.IsMetBy(node))
        {
            reader.Budget.Remember(SearchBudget.ListedIdBytes);
            _sources.Add(node.Id);
        }

        return ValueTask.FromResult(true);
    }

    public async Task WriteAsync(ResultWriter<SearchResult> writer)
    {
        _nodes.Sort();
        Func<int, PropertyValue?> valueOf = await ComputeAsync(new Subgraph(reader, _nodes, algorithm));
        IEnumerable<int> order = search.Sort.IsEmpty ? Enumerable.Range(0, _nodes.Count) : await SortAsync(valueOf);
        foreach (int node in order.Take(search.Limit ?? int.MaxValue))
        {
            await writer.WriteAsync(new SearchResult { Node = await reader.NodeAsync(_nodes[node]), Value = valueOf(node) }, cancellation);
        }
    }

    private async Task<Func<int, PropertyValue?>> ComputeAsync(Subgraph graph)
    {
        switch (algorithm.Kind)
        {
            case AlgorithmKind.Components:
                int[] firsts = await SubgraphAlgorithms.ComponentsAsync(graph);
                return node => PropertyValue.From((long)_nodes[firsts[node]].Value);
            case AlgorithmKind.PageRank:
                double[] ranks = await SubgraphAlgorithms.PageRankAsync(graph, algorithm.Iterations, algorithm.Damping, cancellation);
                return node => PropertyValue.From(ranks[node]);
            default:
                double[] distances = await SubgraphAlgorithms.DistancesAsync(graph, _sources.Select(source => _nodes.BinarySearch(source)));
                return node => ValueOf(distances[node]);
        }
    }

    private PropertyValue? ValueOf(double distance) => double.IsNaN(distance) ? null
        : algorithm.Kind == AlgorithmKind.Bfs ? PropertyValue.From((long)distance)
        : PropertyValue.From(distance);

    private async Task<IEnumerable<int>> SortAsync(Func<int, PropertyValue?> valueOf)
    {
        var order = new ElementOrder(search);
        var sorted = new SortedResults<int>(search.Sort, search.Limit, reader.Budget);
        bool needsProperties = search.Sort.Any(key => key.Key != algorithm.ResultKey);
        for (int node = 0; node < _nodes.Count; node++)
        {
            cancellation.ThrowIfCancellationRequested();
            PropertyValue[] row = order.ValuesOf(needsProperties ? (await reader.NodeAsync(_nodes[node])).Properties : PropertyMap.Empty)!;
            for (int i = 0; i < row.Length; i++)
            {
                row[i] = search.Sort[i].Key == algorithm.ResultKey ? valueOf(node).GetValueOrDefault() : row[i];
            }

            sorted.Add(row, node);
        }

        return sorted.Results.Select(static row => row.Result);
    }
}
