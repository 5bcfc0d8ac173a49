using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Adjacency lists in memory, charged to the budget of a search. Nodes are numbered in the order of their ids.</summary>
internal sealed class Subgraph
{
    // Estimates that include the spare capacity of lists and the per-node arrays of the algorithms.
    private const int NodeBytes = 128;
    private const int ArcBytes = 24;
    private readonly List<(int To, double Weight)>[] _arcs;

    private Subgraph(int count) => _arcs = [.. Enumerable.Range(0, count).Select(static _ => new List<(int, double)>())];

    public int Count => _arcs.Length;

    /// <summary>Loads the edges between the given nodes, whose ids must be sorted.</summary>
    public static async Task<Subgraph> LoadAsync(ElementReader reader, List<ElementId> nodes, GraphAlgorithm algorithm)
    {
        reader.Budget.Remember((long)nodes.Count * NodeBytes);
        var graph = new Subgraph(nodes.Count);
        EdgeStep step = algorithm.OutgoingEdges;
        EdgeDirection direction = algorithm.Kind == AlgorithmKind.Components ? EdgeDirection.Both : algorithm.Direction;
        foreach ((int from, ElementId node) in nodes.Index())
        {
            await reader.FollowAsync(node, step, async neighbour =>
            {
                if (nodes.BinarySearch(neighbour.Node) is >= 0 and var to)
                {
                    reader.Budget.Remember(direction == EdgeDirection.Both ? 2 * ArcBytes : ArcBytes);
                    bool isWeighted = algorithm.Kind == AlgorithmKind.Distances;
                    graph.Add(from, to, isWeighted ? WeightOf(await reader.EdgeAsync(neighbour.Edge), algorithm.Weight) : 1, direction);
                }

                return true;
            });
        }

        return graph;
    }

    public List<(int To, double Weight)> ArcsOf(int node) => _arcs[node];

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

    private void Add(int from, int to, double weight, EdgeDirection direction)
    {
        if (direction != EdgeDirection.Incoming)
        {
            _arcs[from].Add((to, weight));
        }

        if (direction == EdgeDirection.Incoming || (direction == EdgeDirection.Both && from != to))
        {
            _arcs[to].Add((from, weight));
        }
    }
}
