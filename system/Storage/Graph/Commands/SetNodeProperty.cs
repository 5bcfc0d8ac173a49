namespace SimGraph.Storage.Graph;

/// <summary>Adds or replaces a property of a node.</summary>
public sealed record SetNodeProperty(ElementReference Node, string Key, PropertyValue Value) : GraphOperation
{
    public override OperationKind Kind => OperationKind.SetNodeProperty;

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    public PropertyValue Value { get; } = CheckedValue(Value);

    internal override int BodyBytes => Node.EncodedBytes + NameBytes(Key) + Value.EncodedBytes;

    internal override ElementReference? NodeReference => Node;

    internal static SetNodeProperty ReadBody(ref CanonicalReader reader) =>
        new(reader.ReadReference(), reader.ReadName(), reader.ReadValue());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteReference(Node);
        writer.WriteName(Key);
        writer.WriteValue(Value);
    }
}
