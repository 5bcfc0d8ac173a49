using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Folder;

/// <summary>
/// Content of the file <c>identity</c>, which names the owner of a folder. The format is in docs/database/storage-formats.md.
/// </summary>
/// <param name="ClusterId">Name of the cluster.</param>
/// <param name="Node">The node; 0 for a read replica.</param>
/// <param name="Incarnation">Identifies the folder; drawn when this file was first written.</param>
/// <param name="Cluster">The cluster's UID; the default value until a committed entry has established it.</param>
internal sealed record FolderIdentity(string ClusterId, int Node, ulong Incarnation, ClusterUid Cluster)
{
    public const int BytesMax = 512;

    private const uint Version = 1;
    private const string What = "identity of a data folder";

    private static ReadOnlySpan<byte> Magic => "SIMGRIDN"u8;

    /// <exception cref="FormatException">The file is malformed.</exception>
    public static FolderIdentity Decode(ReadOnlySpan<byte> bytes)
    {
        WireReader reader = CheckedFile.Open(bytes, Magic, Version, What);
        var identity = new FolderIdentity(
            reader.ReadText(HandshakeRequest.ClusterIdBytesMax), reader.ReadInt32(), reader.ReadUInt64(),
            new ClusterUid(reader.ReadUInt64(), reader.ReadBool()));
        reader.End();
        return identity;
    }

    public byte[] Encode()
    {
        FrameWriter writer = CheckedFile.Begin(Magic, Version);
        writer.WriteText(ClusterId);
        writer.WriteInt32(Node);
        writer.WriteUInt64(Incarnation);
        writer.WriteUInt64(Cluster.Value);
        writer.WriteBool(Cluster.IsOriginal);
        return CheckedFile.End(writer);
    }
}
