namespace SimGraph.Storage.Graph;

/// <summary>Asks for all nodes or all edges, in ascending order of their ids. Answered by <see cref="ElementsAnswer"/>.</summary>
/// <param name="Target">Nodes or edges.</param>
/// <param name="After">Greater ids than this only: the last one of the answer before, to go on.</param>
/// <param name="Limit">How many at most, 1 to <see cref="GraphLimits.ElementsPerAnswerMax"/>.</param>
public sealed record ListElements(ElementKind Target, ElementId After = default, int Limit = GraphLimits.ElementsPerAnswerMax) : GraphQuery
{
    public override QueryKind Kind => QueryKind.ListElements;

    /// <summary>Nodes or edges.</summary>
    public ElementKind Target { get; } = GraphLimits.CheckedKind(Target, nameof(Target));

    /// <summary>How many at most.</summary>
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
