namespace SimGraph.Storage.Graph;

/// <summary>
/// Changes a property of a node if its current value is bitwise equal to the expected value; otherwise fails with <see
/// cref="GraphError.Conflict"/>.
/// </summary>
/// <param name="Node">The node to change.</param>
/// <param name="Key">The property to change.</param>
/// <param name="Expected">The expected value; null if the property must be absent.</param>
/// <param name="Value">The new value; null to remove the property.</param>
public sealed record CompareAndSetNodeProperty(
    ElementReference Node, string Key, PropertyValue? Expected, PropertyValue? Value) : GraphOperation
{
    public override OperationKind Kind => OperationKind.CompareAndSetNodeProperty;

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    public PropertyValue? Expected { get; } = Expected is { } expected ? CheckedValue(expected) : null;

    public PropertyValue? Value { get; } = Value is { } value ? CheckedValue(value) : null;

    internal override int BodyBytes =>
        Node.EncodedBytes + NameBytes(Key) + (Expected?.EncodedBytes ?? 1) + (Value?.EncodedBytes ?? 1);

    internal override ElementReference? NodeReference => Node;

    internal static CompareAndSetNodeProperty ReadBody(ref CanonicalReader reader) =>
        new(reader.ReadReference(), reader.ReadName(), reader.ReadOptionalValue(), reader.ReadOptionalValue());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteReference(Node);
        writer.WriteName(Key);
        writer.WriteOptionalValue(Expected);
        writer.WriteOptionalValue(Value);
    }
}
