namespace SimGraph.Storage.Graph;

/// <summary>
/// Adds a label to a node. Succeeds if the node already has the label; fails with <see cref="GraphError.TooLarge"/> if the node would have
/// too many labels.
/// </summary>
public sealed record AddLabel(ElementReference Node, string Label) : GraphOperation
{
    public override OperationKind Kind => OperationKind.AddLabel;

    public string Label { get; } = GraphLimits.CheckedName(Label, nameof(Label));

    internal override int BodyBytes => Node.EncodedBytes + NameBytes(Label);

    internal override ElementReference? NodeReference => Node;

    internal static AddLabel ReadBody(ref CanonicalReader reader) => new(reader.ReadReference(), reader.ReadName());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteReference(Node);
        writer.WriteName(Label);
    }
}
