namespace SimGraph.Storage.Graph;

/// <summary>Finds the edges of a type, in ascending id order. Answered by <see cref="ElementsAnswer"/>.</summary>
/// <param name="Type">The edge type to match.</param>
/// <param name="After">Only greater ids are returned; pass the last id of the previous answer to continue.</param>
/// <param name="Limit">Maximum number of results, 1 to <see cref="GraphLimits.ElementsPerAnswerMax"/>.</param>
public sealed record FindEdgesByType(string Type, ElementId After = default, int Limit = GraphLimits.ElementsPerAnswerMax) : GraphQuery
{
    public override QueryKind Kind => QueryKind.FindEdgesByType;

    public string Type { get; } = GraphLimits.CheckedName(Type, nameof(Type));

    public int Limit { get; } = CheckedLimit(Limit);

    internal static FindEdgesByType ReadBody(ref CanonicalReader reader) => new(reader.ReadName(), reader.ReadId(), ReadLimit(ref reader));

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteName(Type);
        writer.WriteId(After);
        writer.WriteUInt16((ushort)Limit);
    }
}
