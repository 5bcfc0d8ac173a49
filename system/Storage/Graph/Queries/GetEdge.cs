namespace SimGraph.Storage.Graph;

/// <summary>Gets an edge by id. Answered by <see cref="EdgeAnswer"/>.</summary>
public sealed record GetEdge(ElementId Edge) : GraphQuery
{
    public override QueryKind Kind => QueryKind.GetEdge;

    internal override void WriteBody(ref CanonicalWriter writer) => writer.WriteId(Edge);
}
