using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Collects the nodes of a search, runs its algorithm on them, and sorts the results. Used once.</summary>
internal sealed class AlgorithmRun(ElementReader reader, GraphSearch search, GraphAlgorithm algorithm, CancellationToken cancellation)
{
    private readonly List<ElementId> _nodes = [];
    private readonly List<ElementId> _sources = [];

    public ValueTask<bool> AddAsync(GraphElement node)
    {
        reader.Budget.Remember(2 * sizeof(ulong));
        _nodes.Add(node.Id);
        if (algorithm.From is { } from && from.IsMetBy(node))
        {
            _sources.Add(node.Id);
        }

        return ValueTask.FromResult(true);
    }

    public async Task WriteAsync(ResultWriter<SearchResult> writer)
    {
        _nodes.Sort();
        PropertyValue?[] values = [.. Compute(await Subgraph.LoadAsync(reader, _nodes, algorithm))];
        IEnumerable<int> order = search.Sort.IsEmpty ? Enumerable.Range(0, values.Length) : await SortAsync(values);
        foreach (int node in order.Take(search.Limit ?? int.MaxValue))
        {
            await writer.WriteAsync(new SearchResult { Node = await reader.NodeAsync(_nodes[node]), Value = values[node] }, cancellation);
        }
    }

    private IEnumerable<PropertyValue?> Compute(Subgraph graph) => algorithm.Kind switch
    {
        AlgorithmKind.Components => SubgraphAlgorithms.Components(graph, cancellation)
            .Select(first => (PropertyValue?)PropertyValue.From((long)_nodes[first].Value)),
        AlgorithmKind.PageRank => SubgraphAlgorithms.PageRank(graph, algorithm.Iterations, algorithm.Damping, cancellation)
            .Select(static rank => (PropertyValue?)PropertyValue.From(rank)),
        _ => SubgraphAlgorithms.Distances(graph, _sources.Select(source => _nodes.BinarySearch(source)), cancellation).Select(ValueOf),
    };

    private PropertyValue? ValueOf(double? distance) => distance is not { } reached ? null
        : algorithm.Kind == AlgorithmKind.Bfs ? PropertyValue.From((long)reached)
        : PropertyValue.From(reached);

    private async Task<IEnumerable<int>> SortAsync(PropertyValue?[] values)
    {
        var order = new ElementOrder(search);
        var sorted = new SortedResults<int>(search.Sort, search.Limit, reader.Budget);
        bool needsProperties = search.Sort.Any(key => key.Key != algorithm.ResultKey);
        for (int node = 0; node < values.Length; node++)
        {
            cancellation.ThrowIfCancellationRequested();
            PropertyValue[] row = order.ValuesOf(needsProperties ? (await reader.NodeAsync(_nodes[node])).Properties : PropertyMap.Empty)!;
            for (int i = 0; i < row.Length; i++)
            {
                row[i] = search.Sort[i].Key == algorithm.ResultKey ? values[node].GetValueOrDefault() : row[i];
            }

            sorted.Add(row, node);
        }

        return sorted.Results.Select(static row => row.Result);
    }
}
