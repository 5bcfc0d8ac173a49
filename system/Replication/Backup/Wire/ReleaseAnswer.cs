using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Backup.Wire;

/// <summary>
/// Answer to <see cref="BackupAction.Release"/>. It carries the cluster's UID because older programs accept both directions: their members
/// answer with an empty body, and their backups ignore the body. They would close the connection on a new action.
/// </summary>
/// <param name="Cluster">The cluster that the member's data folder belongs to; the default value if that is not known.</param>
internal readonly record struct ReleaseAnswer(ClusterUid Cluster)
{
    /// <exception cref="ProtocolException">The body is malformed.</exception>
    public static ReleaseAnswer Decode(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body, "cluster of a backup");
        ReleaseAnswer answer = body.IsEmpty ? default : new(new ClusterUid(reader.ReadUInt64(), reader.ReadBool()));
        reader.End();
        return answer;
    }

    public byte[] Encode()
    {
        var writer = new FrameWriter();
        writer.WriteUInt64(Cluster.Value);
        writer.WriteBool(Cluster.IsOriginal);
        return writer.Written.ToArray();
    }
}
