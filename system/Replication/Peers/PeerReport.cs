namespace SimGraph.Replication.Peers;

/// <summary>A sender's report to the consensus core, covering the time since the last one.</summary>
/// <param name="Unreachable">Messages to the peer were lost or dropped.</param>
/// <param name="SnapshotDelivered">Whether the latest snapshot was sent; null if there is no result yet.</param>
internal readonly record struct PeerReport(bool Unreachable, bool? SnapshotDelivered);
