namespace SimGraph.Storage.Graph;

/// <summary>Gets a node by id. Answered by <see cref="NodeAnswer"/>.</summary>
public sealed record GetNode(ElementId Node) : GraphQuery
{
    public override QueryKind Kind => QueryKind.GetNode;

    internal override void WriteBody(ref CanonicalWriter writer) => writer.WriteId(Node);
}
