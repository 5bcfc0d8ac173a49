namespace SimGraph.Storage.Graph;

/// <summary>
/// Sets properties on the node that has the given key value, or creates that node. The result is the node's id. Fails with <see
/// cref="GraphError.NoSuchIndex"/> without a complete index on the key, and with <see cref="GraphError.NotUnique"/> if several nodes match.
/// Each node with the value counts towards <see cref="GraphLimits.SideEffectsPerCommandMax"/>, regardless of its labels.
/// </summary>
public sealed record UpsertNode(string? Label, string Key, PropertyValue Value, PropertyMap Properties) : GraphOperation
{
    public override OperationKind Kind => OperationKind.UpsertNode;

    /// <summary>Only nodes with this label match, and a new node gets the label. If null, any node matches.</summary>
    public string? Label { get; } = Label is null ? null : GraphLimits.CheckedName(Label, nameof(Label));

    /// <summary>The property that identifies the node.</summary>
    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    /// <summary>The value of the key. Numbers are compared by value.</summary>
    public PropertyValue Value { get; } = CheckedValue(Value);

    /// <summary>The properties to set. The node keeps its other properties.</summary>
    public PropertyMap Properties { get; } = KeepsKey(Properties ?? throw new ArgumentNullException(nameof(Properties)), Key, Value)
        ? Properties
        : throw new ArgumentException($"The properties have a different value for the key '{Key}'.", nameof(Properties));

    internal override int BodyBytes =>
        1 + (Label is null ? 0 : NameBytes(Label)) + NameBytes(Key) + Value.EncodedBytes + Properties.EncodedBytes;

    /// <summary>Returns the operation that is applied if no node matches.</summary>
    public CreateNode ToCreateNode() => new(Label is null ? LabelSet.Empty : LabelSet.Of(Label), Properties.With(Key, Value));

    internal static UpsertNode ReadBody(ref CanonicalReader reader)
    {
        string? label = reader.ReadBoolean() ? reader.ReadName() : null;
        string key = reader.ReadName();
        PropertyValue value = reader.ReadValue();
        PropertyMap properties = reader.ReadProperties();
        if (!KeepsKey(properties, key, value))
        {
            reader.Fail("an upsert changes its own key");
        }

        return new UpsertNode(label, key, value, properties);
    }

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteByte(Label is null ? (byte)0 : (byte)1);
        if (Label is not null)
        {
            writer.WriteName(Label);
        }

        writer.WriteName(Key);
        writer.WriteValue(Value);
        writer.WriteProperties(Properties);
    }

    private static bool KeepsKey(PropertyMap properties, string key, PropertyValue value) =>
        !properties.TryGet(key, out PropertyValue other) || other == value;
}
