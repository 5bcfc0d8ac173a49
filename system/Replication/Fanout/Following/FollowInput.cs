namespace SimGraph.Replication.Fanout.Following;

/// <summary>One input of a read replica's loop: a payload from a socket, a query, or, if it has neither, a tick.</summary>
/// <param name="Payload">The received bytes.</param>
/// <param name="IsControl">Whether the payload came over the DEALER.</param>
/// <param name="Link">Number of the link that the payload came over.</param>
/// <param name="Query">The query to answer.</param>
/// <param name="Obstacle">Why the member at the other end of the link cannot be followed.</param>
internal readonly record struct FollowInput(
    ReadOnlyMemory<byte> Payload, bool IsControl, int Link, ReplicaQuery? Query, string? Obstacle = null)
{
    /// <summary>The <see cref="Wire.HistoryFrame"/> of an answer; empty if it has none.</summary>
    public ReadOnlyMemory<byte> History { get; init; }
}
