// Records that a restore created a node's folder: for which cluster, from which backup, and whether it completed. Written first and again
// last, so that no node ever runs on a partial restore, or under the name of the old cluster, whose members would mistake it for one of
// their own. The format is in docs/database/archive-formats.md.

using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Disk;
using SimGraph.Storage;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Restoring;

/// <summary>The mark of a restored node's folder.</summary>
/// <param name="IsComplete">Whether the restore completed.</param>
/// <param name="Backup">The id of the source backup.</param>
/// <param name="Position">The last restored entry.</param>
/// <param name="ClusterId">The name of the new cluster.</param>
internal sealed record RestoreMark(bool IsComplete, ulong Backup, LogPosition Position, string ClusterId)
{
    private const string Name = "restored";
    private const uint Version = 1;
    private const string What = "mark of a restore";
    private const int BytesMax = 1024;

    private static ReadOnlySpan<byte> Magic => "SIMGRRST"u8;

    /// <summary>Throws unless a node of that cluster may run in the folder. Returns null if the folder has no mark.</summary>
    /// <exception cref="RecoveryException">
    /// The folder was restored for another cluster, the restore is incomplete, or the mark is damaged.
    /// </exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<RestoreMark?> CheckAsync(IDisk disk, string folder, string clusterId, CancellationToken cancellationToken)
    {
        string path = DiskPath.Join(folder, Name);
        if (await SmallFile.ReadAsync(disk, path, BytesMax, cancellationToken) is not { } bytes)
        {
            return null;
        }

        RestoreMark mark;
        try
        {
            mark = Decode(bytes.Span);
        }
        catch (FormatException exception)
        {
            throw new RecoveryException($"'{path}' is damaged ({exception.Message}): restore the node again");
        }

        if (!mark.IsComplete)
        {
            throw new RecoveryException(
                $"the restore that made this folder did not complete (according to '{path}'): delete the folder and restore the node "
                    + "again");
        }

        if (mark.ClusterId != clusterId)
        {
            throw new RecoveryException(
                $"this node was restored for cluster '{mark.ClusterId}' and must not run as a node of cluster '{clusterId}'");
        }

        return mark;
    }

    /// <summary>Writes the mark to a folder, durably.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    public Task WriteAsync(IDisk disk, string folder, CancellationToken cancellationToken) =>
        SmallFile.ReplaceAsync(disk, DiskPath.Join(folder, Name), Encode(), cancellationToken);

    /// <exception cref="FormatException">The bytes are not a restore mark.</exception>
    public static RestoreMark Decode(ReadOnlySpan<byte> bytes)
    {
        WireReader reader = CheckedFile.Open(bytes, Magic, Version, What);
        var mark = new RestoreMark(
            reader.ReadBool(), reader.ReadUInt64(), reader.ReadPosition(), reader.ReadText(HandshakeRequest.ClusterIdBytesMax));
        reader.End();
        return mark;
    }

    public byte[] Encode()
    {
        FrameWriter writer = CheckedFile.Begin(Magic, Version);
        writer.WriteBool(IsComplete);
        writer.WriteUInt64(Backup);
        writer.WriteUInt64(Position.Index);
        writer.WriteUInt64(Position.Term);
        writer.WriteText(ClusterId);
        return CheckedFile.End(writer);
    }
}
