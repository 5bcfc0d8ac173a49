namespace SimGraph.Storage.Graph;

/// <summary>Drops an index of any size. Fails with <see cref="GraphError.NoSuchIndex"/> if it does not exist.</summary>
public sealed record DropIndex(ElementKind Target, string Key) : GraphOperation
{
    public override OperationKind Kind => OperationKind.DropIndex;

    public ElementKind Target { get; } = GraphLimits.CheckedKind(Target, nameof(Target));

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    internal override int BodyBytes => 1 + NameBytes(Key);

    internal static DropIndex ReadBody(ref CanonicalReader reader) => new(reader.ReadElementKind(), reader.ReadName());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteByte((byte)Target);
        writer.WriteName(Key);
    }
}
