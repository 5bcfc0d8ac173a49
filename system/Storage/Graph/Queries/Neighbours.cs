namespace SimGraph.Storage.Graph;

/// <summary>
/// Finds the edges of a node and the nodes at their other ends, in ascending order of edge id. Answered by <see cref="NeighboursAnswer"/>,
/// or by <see cref="FailedAnswer"/> if there is no such node.
/// </summary>
/// <param name="Node">The node whose edges are returned.</param>
/// <param name="Direction">The direction of the edges to return.</param>
/// <param name="Type">Only edges of this type are returned; null for all types.</param>
/// <param name="After">Only edges with a greater id are returned; pass the last edge id of the previous answer to continue.</param>
/// <param name="Limit">Maximum number of results, 1 to <see cref="GraphLimits.NeighboursPerAnswerMax"/>.</param>
public sealed record Neighbours(
    ElementId Node,
    EdgeDirection Direction = EdgeDirection.Both,
    string? Type = null,
    ElementId After = default,
    int Limit = GraphLimits.NeighboursPerAnswerMax) : GraphQuery
{
    public override QueryKind Kind => QueryKind.Neighbours;

    public EdgeDirection Direction { get; } = Direction is >= EdgeDirection.Outgoing and <= EdgeDirection.Both
        ? Direction
        : throw new ArgumentOutOfRangeException(nameof(Direction), Direction, "The direction is Outgoing, Incoming or Both.");

    public string? Type { get; } = Type is null ? null : GraphLimits.CheckedName(Type, nameof(Type));

    public int Limit { get; } = Limit is >= 1 and <= GraphLimits.NeighboursPerAnswerMax
        ? Limit
        : throw new ArgumentOutOfRangeException(nameof(Limit), Limit, $"The limit is 1 to {GraphLimits.NeighboursPerAnswerMax}.");

    internal static Neighbours ReadBody(ref CanonicalReader reader)
    {
        ElementId node = reader.ReadId();
        EdgeDirection direction = (EdgeDirection)reader.ReadByte();
        string? type = reader.ReadBoolean() ? reader.ReadName() : null;
        ElementId after = reader.ReadId();
        int limit = reader.ReadUInt16();
        if (direction is < EdgeDirection.Outgoing or > EdgeDirection.Both || limit is 0 or > GraphLimits.NeighboursPerAnswerMax)
        {
            reader.Fail("a direction or limit is out of range");
        }

        return new Neighbours(node, direction, type, after, limit);
    }

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteId(Node);
        writer.WriteByte((byte)Direction);
        writer.WriteByte(Type is null ? (byte)0 : (byte)1);
        if (Type is not null)
        {
            writer.WriteName(Type);
        }

        writer.WriteId(After);
        writer.WriteUInt16((ushort)Limit);
    }
}
