using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries.Searches;

/// <summary>Graph algorithms, implemented directly from their definitions.</summary>
/// <param name="nodes">The nodes, ordered by id.</param>
/// <param name="arcs">The arcs, ordered by source. The system sums in the same order, so ranks are bitwise equal.</param>
internal sealed class ModelAlgorithms(ElementId[] nodes, (ElementId From, ElementId To, PropertyMap Properties)[] arcs)
{
    public Dictionary<ElementId, PropertyValue?> Compute(GraphAlgorithm algorithm, IEnumerable<ElementId> sources)
    {
        Dictionary<ElementId, double> values = algorithm.Kind switch
        {
            AlgorithmKind.PageRank => Rank(algorithm),
            AlgorithmKind.Components => Relax(nodes.ToDictionary(node => node, node => (double)node.Value), _ => 0),
            AlgorithmKind.Bfs => Relax(sources.ToDictionary(node => node, _ => 0.0), _ => 1),
            _ => Relax(sources.ToDictionary(node => node, _ => 0.0), edge => NumberOf(ModelOrder.ValueOf(edge, algorithm.Weight)!.Value)),
        };
        bool isInteger = algorithm.Kind is AlgorithmKind.Bfs or AlgorithmKind.Components;
        return values.ToDictionary(
            pair => pair.Key, pair => (PropertyValue?)(isInteger ? PropertyValue.From((long)pair.Value) : PropertyValue.From(pair.Value)));
    }

    private static double NumberOf(PropertyValue value) => value.Kind == PropertyKind.Int64 ? value.AsInt64() : value.AsFloat64();

    // Bellman-Ford.
    private Dictionary<ElementId, double> Relax(Dictionary<ElementId, double> values, Func<PropertyMap, double> weight)
    {
        bool changed = true;
        while (changed)
        {
            changed = false;
            foreach ((ElementId from, ElementId to, PropertyMap edge) in arcs)
            {
                if (values.TryGetValue(from, out double value) && value + weight(edge) < values.GetValueOrDefault(to, double.MaxValue))
                {
                    values[to] = value + weight(edge);
                    changed = true;
                }
            }
        }

        return values;
    }

    private Dictionary<ElementId, double> Rank(GraphAlgorithm algorithm)
    {
        ILookup<ElementId, ElementId> outgoing = arcs.ToLookup(arc => arc.From, arc => arc.To);
        ILookup<ElementId, ElementId> incoming = arcs.ToLookup(arc => arc.To, arc => arc.From);
        Dictionary<ElementId, double> ranks = nodes.ToDictionary(node => node, _ => 1.0 / nodes.Length);
        for (int i = 0; i < algorithm.Iterations; i++)
        {
            double spread = nodes.Where(node => !outgoing.Contains(node)).Sum(node => ranks[node]) / nodes.Length;
            ranks = nodes.ToDictionary(
                node => node,
                node => ((1 - algorithm.Damping) / nodes.Length)
                    + (algorithm.Damping * (incoming[node].Sum(source => ranks[source] / outgoing[source].Count()) + spread)));
        }

        return ranks;
    }
}
