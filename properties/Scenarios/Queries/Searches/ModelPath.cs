using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries.Searches;

/// <summary>A path, ordered by its length, its first node and its edges.</summary>
internal sealed record ModelPath(GraphNode[] Nodes, ElementId[] Edges) : IComparable<ModelPath>
{
    public static string Describe(IEnumerable<ElementId> nodes, IEnumerable<ElementId> edges) =>
        $"{string.Join('-', nodes)} by {string.Join('-', edges)}";

    public int CompareTo(ModelPath? other)
    {
        int order = Edges.Length.CompareTo(other!.Edges.Length);
        order = order != 0 ? order : Nodes[0].Id.CompareTo(other.Nodes[0].Id);
        for (int i = 0; i < Edges.Length && order == 0; i++)
        {
            order = Edges[i].CompareTo(other.Edges[i]);
        }

        return order;
    }

    public override string ToString() => Describe(Nodes.Select(static node => node.Id), Edges);
}
