namespace SimGraph.Storage.Graph;

/// <summary>Adds or replaces a property of an edge.</summary>
public sealed record SetEdgeProperty(ElementReference Edge, string Key, PropertyValue Value) : GraphOperation
{
    public override OperationKind Kind => OperationKind.SetEdgeProperty;

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    public PropertyValue Value { get; } = CheckedValue(Value);

    internal override int BodyBytes => Edge.EncodedBytes + NameBytes(Key) + Value.EncodedBytes;

    internal override ElementReference? EdgeReference => Edge;

    internal static SetEdgeProperty ReadBody(ref CanonicalReader reader) =>
        new(reader.ReadReference(), reader.ReadName(), reader.ReadValue());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteReference(Edge);
        writer.WriteName(Key);
        writer.WriteValue(Value);
    }
}
