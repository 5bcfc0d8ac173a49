namespace SimGraph.Storage.Graph;

/// <summary>Removes a property from a node. Succeeds even if the node has no such property.</summary>
public sealed record RemoveNodeProperty(ElementReference Node, string Key) : GraphOperation
{
    public override OperationKind Kind => OperationKind.RemoveNodeProperty;

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    internal override int BodyBytes => Node.EncodedBytes + NameBytes(Key);

    internal override ElementReference? NodeReference => Node;

    internal static RemoveNodeProperty ReadBody(ref CanonicalReader reader) => new(reader.ReadReference(), reader.ReadName());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteReference(Node);
        writer.WriteName(Key);
    }
}
