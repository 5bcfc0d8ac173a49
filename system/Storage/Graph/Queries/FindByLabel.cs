namespace SimGraph.Storage.Graph;

/// <summary>Finds the nodes with a label, in ascending id order. Answered by <see cref="ElementsAnswer"/>.</summary>
/// <param name="Label">The label to match.</param>
/// <param name="After">Only greater ids are returned; pass the last id of the previous answer to continue.</param>
/// <param name="Limit">Maximum number of results, 1 to <see cref="GraphLimits.ElementsPerAnswerMax"/>.</param>
public sealed record FindByLabel(string Label, ElementId After = default, int Limit = GraphLimits.ElementsPerAnswerMax) : GraphQuery
{
    public override QueryKind Kind => QueryKind.FindByLabel;

    public string Label { get; } = GraphLimits.CheckedName(Label, nameof(Label));

    public int Limit { get; } = CheckedLimit(Limit);

    internal static FindByLabel ReadBody(ref CanonicalReader reader) => new(reader.ReadName(), reader.ReadId(), ReadLimit(ref reader));

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteName(Label);
        writer.WriteId(After);
        writer.WriteUInt16((ushort)Limit);
    }
}
