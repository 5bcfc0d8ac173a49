// The growing end of a backup. Entries go into files created by this session, and count once a manifest lists them. A session never appends
// to another session's file, so a failed flush cannot damage data that an earlier session published. After any exception the archive is
// unusable, and the folder stays at its last manifest.

using System.Buffers.Binary;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>Appends entries to a backup. Not thread-safe.</summary>
internal sealed class EntryArchive(BackupFolder folder, BackupManifest before, long fileBytesMax) : IAsyncDisposable
{
    private const int EntryHeadBytes = (2 * sizeof(ulong)) + 1;

    private readonly byte[] _head = new byte[EntryHeadBytes];
    private readonly List<EntryFileRecord> _ended = [.. before.Files];
    private BackupFileWriter? _writer;
    private LogPosition _previous;

    /// <summary>The last entry, durable or not.</summary>
    public LogPosition End { get; private set; } = before.End;

    /// <summary>True if there are changes that no manifest covers yet.</summary>
    public bool HasUnpublished { get; private set; }

    /// <summary>The digest of the state at <see cref="End"/>, if a member has reported it.</summary>
    public UInt128? EndDigest { get; private set; } = before.EndDigest;

    /// <summary>The unique id of the cluster; 0 if it is not known.</summary>
    public ulong ClusterUid { get; private set; } = before.ClusterUid;

    /// <summary>True while the archive may contain data of another cluster. It must not be published then.</summary>
    public bool IsUnconfirmed { get; private set; }

    /// <summary>Records that the next responses come from a member that may belong to another cluster.</summary>
    public void Suspect() => IsUnconfirmed = true;

    /// <summary>Records that all entries are from one cluster.</summary>
    /// <param name="clusterUid">The unique id of that cluster; 0 if it is not known.</param>
    public void Confirm(ulong clusterUid)
    {
        IsUnconfirmed = false;
        if (ClusterUid == 0 && clusterUid != 0)
        {
            ClusterUid = clusterUid;
            HasUnpublished = true;
        }
    }

    /// <summary>Appends the entries of a member's response.</summary>
    /// <exception cref="BackupException">There are too many files.</exception>
    /// <exception cref="Runtime.Disk.DiskException">The disk failed.</exception>
    public async Task AddAsync(EntriesAnswer answer, CancellationToken cancellationToken)
    {
        foreach (LogEntry entry in answer.Entries)
        {
            if (_writer is { } full && full.Length >= fileBytesMax)
            {
                await EndFileAsync(full, cancellationToken);
            }

            _writer ??= await BeginFileAsync(cancellationToken);
            BinaryPrimitives.WriteUInt64LittleEndian(_head, entry.Index);
            BinaryPrimitives.WriteUInt64LittleEndian(_head.AsSpan(sizeof(ulong)), entry.Term);
            _head[2 * sizeof(ulong)] = (byte)entry.Kind;
            await _writer.AppendAsync(_head, entry.Payload, cancellationToken);
            End = new LogPosition(entry.Index, entry.Term);
            HasUnpublished = true;
            EndDigest = null;
        }

        if (answer.Applied == End)
        {
            HasUnpublished |= EndDigest is null;
            EndDigest = answer.Digest;
        }
    }

    /// <summary>Makes all entries durable, and returns a manifest that covers them.</summary>
    /// <exception cref="Runtime.Disk.DiskException">The disk failed.</exception>
    public async Task<BackupManifest> FlushAsync(CancellationToken cancellationToken)
    {
        List<EntryFileRecord> files = [.. _ended];
        if (_writer is { } writer)
        {
            await writer.FlushAsync(cancellationToken);
            files.Add(Record(writer));
        }

        // Unconfirmed entries are flushed only for a test restore, and still have to be published.
        HasUnpublished &= IsUnconfirmed;
        return before with { Files = files, EndDigest = EndDigest, ClusterUid = ClusterUid };
    }

    public async ValueTask DisposeAsync()
    {
        if (_writer is { } writer)
        {
            _writer = null;
            await writer.DisposeAsync();
        }
    }

    private EntryFileRecord Record(BackupFileWriter writer) => new(_previous, End, new BackupFileRecord(writer.Length, writer.Hash));

    private async Task<BackupFileWriter> BeginFileAsync(CancellationToken cancellationToken)
    {
        if (_ended.Count >= BackupManifest.FilesMax)
        {
            throw new BackupException(
                $"'{folder.DisplayPath}' has {_ended.Count} files of entries, and no room for another: take a new backup into a "
                    + "folder of its own");
        }

        _previous = End;
        var header = new BackupFileHeader(BackupFileKind.Entries, before.Id, End);
        return await BackupFileWriter.CreateAsync(folder, folder.EntriesPath(End.Index + 1), header, cancellationToken);
    }

    private async Task EndFileAsync(BackupFileWriter full, CancellationToken cancellationToken)
    {
        await full.FlushAsync(cancellationToken);
        _ended.Add(Record(full));
        _writer = null;
        await full.DisposeAsync();
    }
}
