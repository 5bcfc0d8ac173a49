namespace SimGraph.Storage.Graph;

/// <summary>Removes a property from an edge. Succeeds even if the edge has no such property.</summary>
public sealed record RemoveEdgeProperty(ElementReference Edge, string Key) : GraphOperation
{
    public override OperationKind Kind => OperationKind.RemoveEdgeProperty;

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    internal override int BodyBytes => Edge.EncodedBytes + NameBytes(Key);

    internal override ElementReference? EdgeReference => Edge;

    internal static RemoveEdgeProperty ReadBody(ref CanonicalReader reader) => new(reader.ReadReference(), reader.ReadName());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteReference(Edge);
        writer.WriteName(Key);
    }
}
