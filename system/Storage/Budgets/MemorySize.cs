using SimGraph.Storage.Graph;

namespace SimGraph.Storage.Budgets;

/// <summary>Estimates the memory of decoded values. With many small properties or labels, it is over ten times their encoding.</summary>
internal static class MemorySize
{
    private const int ElementBytes = 160;
    private const int PropertyBytes = 80;
    private const int NameBytes = 32;

    public static long Of(string name) => NameBytes + (sizeof(char) * name.Length);

    public static long Of(GraphNode node) => ElementBytes + Of(node.Labels) + Of(node.Properties);

    public static long Of(GraphEdge edge) => ElementBytes + Of(edge.Type) + Of(edge.Properties);

    public static long Of(GraphAnswer answer) => answer switch
    {
        NodeAnswer { Node: { } node } => Of(node),
        EdgeAnswer { Edge: { } edge } => Of(edge),
        NeighboursAnswer page => page.Neighbours.Sum(static neighbour => Of(neighbour.Type)),
        ElementsAnswer page => sizeof(ulong) * page.Elements.Length,
        _ => 0,
    };

    /// <summary>The memory of a command and its outcome.</summary>
    public static long Of(GraphCommand command)
    {
        long bytes = 0;
        foreach (GraphOperation operation in command.Operations)
        {
            bytes += ElementBytes + operation switch
            {
                CreateNode create => Of(create.Labels) + Of(create.Properties),
                CreateEdge create => Of(create.Type) + Of(create.Properties),
                UpsertNode upsert => operation.BodyBytes + Of(upsert.Properties),
                _ => sizeof(char) * operation.BodyBytes,
            };
        }

        return bytes;
    }

    private static long Of(LabelSet labels)
    {
        long bytes = 0;
        foreach (string label in labels.AsSpan())
        {
            bytes += Of(label);
        }

        return bytes;
    }

    private static long Of(PropertyMap properties)
    {
        long bytes = properties.EncodedBytes;
        for (int i = 0; i < properties.Count; i++)
        {
            bytes += PropertyBytes + properties.KeyAt(i).Length;
        }

        return bytes;
    }
}
