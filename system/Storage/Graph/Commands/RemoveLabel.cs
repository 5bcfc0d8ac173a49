namespace SimGraph.Storage.Graph;

/// <summary>Removes a label from a node. Succeeds even if the node does not have the label.</summary>
public sealed record RemoveLabel(ElementReference Node, string Label) : GraphOperation
{
    public override OperationKind Kind => OperationKind.RemoveLabel;

    public string Label { get; } = GraphLimits.CheckedName(Label, nameof(Label));

    internal override int BodyBytes => Node.EncodedBytes + NameBytes(Label);

    internal override ElementReference? NodeReference => Node;

    internal static RemoveLabel ReadBody(ref CanonicalReader reader) => new(reader.ReadReference(), reader.ReadName());

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteReference(Node);
        writer.WriteName(Label);
    }
}
