namespace SimGraph.Storage.Graph;

/// <summary>Counts all nodes, or the nodes with a label. Answered by <see cref="CountAnswer"/>.</summary>
public sealed record CountNodes(string? Label = null) : GraphQuery
{
    public override QueryKind Kind => QueryKind.CountNodes;

    /// <summary>Counts only nodes with this label; null counts all nodes.</summary>
    public string? Label { get; } = Label is null ? null : GraphLimits.CheckedName(Label, nameof(Label));

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteByte(Label is null ? (byte)0 : (byte)1);
        if (Label is not null)
        {
            writer.WriteName(Label);
        }
    }
}
