namespace SimGraph.Storage.Graph;

/// <summary>
/// Takes a step towards an index that is too large to be filled by <see cref="DefineIndex"/>: the first one defines it, and each brings
/// the next elements into it. The result is the element at which it stopped, and none when the index is complete; until then it answers no
/// queries. It is a command of its own. Fails with <see cref="GraphError.IndexExists"/> when the index is complete already, or with <see
/// cref="GraphError.TooLarge"/> when there are too many indexes or an element has a value that is too long for one.
/// </summary>
/// <param name="Target">Nodes or edges.</param>
/// <param name="Key">Which property.</param>
/// <param name="Limit">
/// How many elements it looks at, 1 to <see cref="GraphLimits.OperationsPerCommandMax"/>; fewer when they are large.
/// </param>
public sealed record BuildIndex(ElementKind Target, string Key, int Limit = GraphLimits.OperationsPerCommandMax) : GraphOperation
{
    public override OperationKind Kind => OperationKind.BuildIndex;

    /// <summary>Nodes or edges.</summary>
    public ElementKind Target { get; } = GraphLimits.CheckedKind(Target, nameof(Target));

    /// <summary>Which property.</summary>
    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    /// <summary>How many elements it looks at.</summary>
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
