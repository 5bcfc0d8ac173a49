using SimGraph.Cluster.Consensus;

namespace SimGraph.Replication.Wire;

/// <summary>A node's description of its data folder, sent in a handshake.</summary>
/// <param name="Cluster">The cluster that the folder belongs to; at most its origin until a committed entry has established it.</param>
/// <param name="Incarnation">Identifies the folder.</param>
/// <param name="RecordedAt">Index of the membership in force if it records this folder as the node's, else 0.</param>
/// <param name="PredatesUid">Whether the log has a membership without a cluster UID.</param>
internal readonly record struct FolderClaim(ClusterUid Cluster, ulong Incarnation, ulong RecordedAt, bool PredatesUid)
{
    /// <summary>Encoded length.</summary>
    public const int Length = (3 * sizeof(ulong)) + 2;

    /// <summary>False for a new folder, until it has applied the first entry of a cluster.</summary>
    public bool BelongsToCluster => Cluster.IsKnown || PredatesUid;

    public static FolderClaim Read(ref WireReader reader) =>
        new(new ClusterUid(reader.ReadUInt64(), reader.ReadBool()), reader.ReadUInt64(), reader.ReadUInt64(), reader.ReadBool());

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt64(Cluster.Value);
        writer.WriteBool(Cluster.IsOriginal);
        writer.WriteUInt64(Incarnation);
        writer.WriteUInt64(RecordedAt);
        writer.WriteBool(PredatesUid);
    }
}
