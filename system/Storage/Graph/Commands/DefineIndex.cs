namespace SimGraph.Storage.Graph;

/// <summary>
/// Creates an index on a property of all nodes or all edges, and fills it immediately. Fails with <see cref="GraphError.IndexExists"/>, or
/// with <see cref="GraphError.TooLarge"/> if there are too many indexes, too many elements for one command (see <see cref="BuildIndex"/>),
/// or an element has a value that is too long to index.
/// </summary>
public sealed record DefineIndex(ElementKind Target, string Key) : GraphOperation
{
    public override OperationKind Kind => OperationKind.DefineIndex;

    public ElementKind Target { get; } = GraphLimits.CheckedKind(Target, nameof(Target));

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    internal override int BodyBytes => 1 + NameBytes(Key);

    internal static DefineIndex ReadBody(ref CanonicalReader reader) => new(reader.ReadElementKind(), reader.ReadName());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteByte((byte)Target);
        writer.WriteName(Key);
    }
}
