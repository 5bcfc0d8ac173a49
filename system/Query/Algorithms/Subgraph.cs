using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The nodes of an algorithm, numbered in the order of their ids. Their edges stay in the store, and are read on demand.</summary>
/// <param name="reader">Reads the edges.</param>
/// <param name="nodes">The ids, sorted.</param>
/// <param name="algorithm">Selects the edges.</param>
internal sealed class Subgraph(ElementReader reader, List<ElementId> nodes, GraphAlgorithm algorithm)
{
    private readonly EdgeStep _step = algorithm.Edges;

    public int Count => nodes.Count;

    public SearchBudget Budget => reader.Budget;

    /// <summary>Invokes a callback with the target and the weight of each edge from a node to a node of the subgraph.</summary>
    public ValueTask<bool> FollowAsync(int node, Action<int, double> onArc) => reader.FollowAsync(nodes[node], _step, async neighbour =>
    {
        if (nodes.BinarySearch(neighbour.Node) is >= 0 and var to)
        {
            onArc(to, algorithm.Kind == AlgorithmKind.Distances ? WeightOf(await reader.EdgeAsync(neighbour.Edge), algorithm.Weight) : 1);
        }

        return true;
    });

    private static double WeightOf(GraphEdge edge, string key)
    {
        edge.Properties.TryGet(key, out PropertyValue value);
        double weight = value.Kind switch
        {
            PropertyKind.Int64 => value.AsInt64(),
            PropertyKind.Float64 => value.AsFloat64(),
            _ => double.NaN,
        };
        return double.IsFinite(weight) && weight >= 0 ? weight
            : throw new InvalidWeightException(
                $"'{key}' of edge {edge.Id} is missing, negative or not a finite number: correct it, or exclude such edges with 'where'");
    }
}
