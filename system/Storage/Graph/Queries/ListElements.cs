namespace SimGraph.Storage.Graph;

/// <summary>Lists all nodes or all edges, in ascending id order. Answered by <see cref="ElementsAnswer"/>.</summary>
/// <param name="Target">Whether to list nodes or edges.</param>
/// <param name="After">Only greater ids are returned; pass the last id of the previous answer to continue.</param>
/// <param name="Limit">Maximum number of results, 1 to <see cref="GraphLimits.ElementsPerAnswerMax"/>.</param>
public sealed record ListElements(ElementKind Target, ElementId After = default, int Limit = GraphLimits.ElementsPerAnswerMax) : GraphQuery
{
    public override QueryKind Kind => QueryKind.ListElements;

    public ElementKind Target { get; } = GraphLimits.CheckedKind(Target, nameof(Target));

    public int Limit { get; } = CheckedLimit(Limit);

    internal static ListElements ReadBody(ref CanonicalReader reader) =>
        new(reader.ReadElementKind(), reader.ReadId(), ReadLimit(ref reader));

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteByte((byte)Target);
        writer.WriteId(After);
        writer.WriteUInt16((ushort)Limit);
    }
}
