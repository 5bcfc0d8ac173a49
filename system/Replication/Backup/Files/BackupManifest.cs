// The manifest is written last, and turns a set of files into a backup. It lists every other file with its length and hash; unlisted files
// are ignored. The format is in docs/database/archive-formats.md. The decoder rejects anything that deviates from it or could not be
// restored.

using SimGraph.Replication.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Files;

/// <summary>The manifest of a backup folder. Immutable.</summary>
/// <param name="Id">Identifies the backup; repeated in the header of each of its files.</param>
/// <param name="ClusterId">The source cluster.</param>
/// <param name="Base">Position of the base state.</param>
/// <param name="BaseDigest">Digest of the base state.</param>
/// <param name="BaseFile">The file that holds the base state.</param>
/// <param name="EndDigest">Digest of the state at <see cref="End"/>, if a member reported it.</param>
/// <param name="Files">The files with the entries after the base, in order, without gaps.</param>
internal sealed record BackupManifest(
    ulong Id, string ClusterId, LogPosition Base, UInt128 BaseDigest, BackupFileRecord BaseFile, UInt128? EndDigest,
    IReadOnlyList<EntryFileRecord> Files)
{
    /// <summary>Maximum number of entry files.</summary>
    public const int FilesMax = 100_000;

    private const uint VersionWithoutUid = 1;
    private const uint Version = 2;
    private const string What = "backup manifest";
    private const int EntryFileBytes = 6 * sizeof(ulong);

    /// <summary>The unique id of the cluster; 0 if no member has reported it.</summary>
    public ulong ClusterUid { get; init; }

    /// <summary>The last entry.</summary>
    public LogPosition End => Files.Count > 0 ? Files[^1].Last : Base;

    private static ReadOnlySpan<byte> Magic => "SIMGRBKM"u8;

    public BackupSummary Summarize() => new(Id, ClusterId, Base, End, BaseFile.Length + Files.Sum(static file => file.File.Length));

    /// <exception cref="FormatException">Not a manifest of a known version, or damaged.</exception>
    public static BackupManifest Decode(ReadOnlySpan<byte> bytes)
    {
        WireReader reader = CheckedFile.Open(bytes, Magic, Version, What, out uint version);
        ulong id = reader.ReadUInt64();
        string cluster = reader.ReadText(HandshakeRequest.ClusterIdBytesMax);
        ulong uid = version == VersionWithoutUid ? 0 : reader.ReadUInt64();
        LogPosition position = reader.ReadPosition();
        UInt128 digest = reader.ReadUInt128();
        BackupFileRecord file = ReadFile(ref reader);
        bool knowsEnd = reader.ReadBool();
        UInt128 end = reader.ReadUInt128();
        EntryFileRecord[] files = ReadFiles(ref reader, position);
        reader.End();
        return cluster.Length > 0 && (uid != 0 || version == VersionWithoutUid) && (knowsEnd || end == 0)
            ? new BackupManifest(id, cluster, position, digest, file, knowsEnd ? end : null, files) { ClusterUid = uid }
            : throw new ProtocolException($"{What}: the cluster is missing, or the end digest is invalid");
    }

    public byte[] Encode()
    {
        FrameWriter writer = CheckedFile.Begin(Magic, ClusterUid == 0 ? VersionWithoutUid : Version);
        writer.WriteUInt64(Id);
        writer.WriteText(ClusterId);
        if (ClusterUid != 0)
        {
            writer.WriteUInt64(ClusterUid);
        }

        WritePosition(writer, Base);
        writer.WriteUInt128(BaseDigest);
        WriteFile(writer, BaseFile);
        writer.WriteBool(EndDigest is not null);
        writer.WriteUInt128(EndDigest ?? 0);
        writer.WriteUInt32((uint)Files.Count);
        foreach (EntryFileRecord file in Files)
        {
            WritePosition(writer, file.Previous);
            WritePosition(writer, file.Last);
            WriteFile(writer, file.File);
        }

        return CheckedFile.End(writer);
    }

    public static int BytesMax => 1024 + (FilesMax * EntryFileBytes);

    private static EntryFileRecord[] ReadFiles(ref WireReader reader, LogPosition position)
    {
        uint count = reader.ReadUInt32();
        if (count > FilesMax || reader.Remaining != count * EntryFileBytes)
        {
            throw new ProtocolException($"{What}: {count} files of entries in {reader.Remaining} bytes");
        }

        var files = new EntryFileRecord[count];
        for (int i = 0; i < files.Length; i++)
        {
            files[i] = new EntryFileRecord(reader.ReadPosition(), reader.ReadPosition(), ReadFile(ref reader));
            if (files[i].Previous != position || files[i].Last.Index <= position.Index || files[i].Last.Term < position.Term)
            {
                throw new ProtocolException($"{What}: entries from {files[i].Previous} to {files[i].Last} where {position} is the end");
            }

            position = files[i].Last;
        }

        return files;
    }

    private static BackupFileRecord ReadFile(ref WireReader reader)
    {
        ulong length = reader.ReadUInt64();
        ulong hash = reader.ReadUInt64();
        return length <= long.MaxValue ? new BackupFileRecord((long)length, hash)
            : throw new ProtocolException($"{What}: a file of {length} bytes");
    }

    private static void WriteFile(FrameWriter writer, BackupFileRecord file)
    {
        writer.WriteUInt64((ulong)file.Length);
        writer.WriteUInt64(file.Hash);
    }

    private static void WritePosition(FrameWriter writer, LogPosition position)
    {
        writer.WriteUInt64(position.Index);
        writer.WriteUInt64(position.Term);
    }
}
