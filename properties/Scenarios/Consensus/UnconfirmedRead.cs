namespace SimGraph.Properties.Consensus;

/// <summary>A read that a leader has accepted, and neither confirmed nor failed.</summary>
/// <param name="Context">Identifies the read.</param>
/// <param name="Required">The committed index when it began, which it must not be older than.</param>
/// <param name="Term">The term of the leader.</param>
/// <param name="EarlierRound">The highest round of the heartbeats that the leader had sent before.</param>
internal readonly record struct UnconfirmedRead(ulong Context, ulong Required, ulong Term, ulong EarlierRound)
{
    /// <summary>Bit i is set if node i has answered a later round. The leader counts too.</summary>
    public uint Responders { get; init; }

    /// <summary>Whether those nodes have been a quorum at some moment. The membership may have changed since.</summary>
    public bool HasQuorum { get; init; }
}
