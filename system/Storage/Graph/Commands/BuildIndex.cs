namespace SimGraph.Storage.Graph;

/// <summary>
/// Performs one step of building an index that is too large for <see cref="DefineIndex"/>. The first step defines the index, and each step
/// adds the next elements. The result is the element at which the step stopped, or none when the index is complete; until then the index
/// serves no queries. Must be the only operation of its command. Fails with <see cref="GraphError.IndexExists"/> if the index is already
/// complete, or with <see cref="GraphError.TooLarge"/> if there are too many indexes or an element has a value that is too long to index.
/// </summary>
/// <param name="Target">Whether nodes or edges are indexed.</param>
/// <param name="Key">The property to index.</param>
/// <param name="Limit">
/// Maximum number of elements to scan, 1 to <see cref="GraphLimits.OperationsPerCommandMax"/>; fewer are scanned if they are large.
/// </param>
public sealed record BuildIndex(ElementKind Target, string Key, int Limit = GraphLimits.OperationsPerCommandMax) : GraphOperation
{
    public override OperationKind Kind => OperationKind.BuildIndex;

    public ElementKind Target { get; } = GraphLimits.CheckedKind(Target, nameof(Target));

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    public int Limit { get; } = Limit is >= 1 and <= GraphLimits.OperationsPerCommandMax
        ? Limit
        : throw new ArgumentOutOfRangeException(nameof(Limit), Limit, $"The limit is 1 to {GraphLimits.OperationsPerCommandMax}.");

    internal override int BodyBytes => 1 + NameBytes(Key) + sizeof(ushort);

    internal static BuildIndex ReadBody(ref CanonicalReader reader)
    {
        ElementKind target = reader.ReadElementKind();
        string key = reader.ReadName();
        int limit = reader.ReadUInt16();
        if (limit is 0 or > GraphLimits.OperationsPerCommandMax)
        {
            reader.Fail("a limit is out of range");
        }

        return new BuildIndex(target, key, limit);
    }

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteByte((byte)Target);
        writer.WriteName(Key);
        writer.WriteUInt16((ushort)Limit);
    }
}
