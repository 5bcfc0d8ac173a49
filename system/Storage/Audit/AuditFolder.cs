// The state of the folder: the files and their forms, the durable end, and the anchor. Shared by the writer, the maintenance task and
// readers.
//
// Concurrency model: one lock protects the lists. Names on disk change only under the async lock Names, which is held from the change until
// the folder is flushed: a failed flush may undo name changes, and must never undo those of another task, which would not see the failure.
// Readers hold Names while they open a file, so that the file does not change its form between the lookup and the open; a handle stays
// valid after its name is removed. Retention waits while a scan is in progress, so that no reader finds a gap.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Audit;

/// <summary>The files of one log. Thread-safe.</summary>
internal sealed class AuditFolder(IDisk disk, string directory, bool isLive)
{
    private readonly object _gate = new();

    [LongLived(RetentionReason.Data)]
    private readonly SortedList<ulong, AuditFile> _files = [];

    private AuditAnchor _anchor = AuditAnchor.Genesis;
    private ulong _last;
    private DateTimeOffset? _lastTime;
    private int _scans;

    public IDisk Disk { get; } = disk;

    public string Directory { get; } = directory;

    /// <summary>Held while names on disk change and until the folder is flushed.</summary>
    public AsyncLock Names { get; } = new();

    public AuditAnchor Anchor
    {
        get
        {
            lock (_gate)
            {
                return _anchor;
            }
        }
    }

    /// <summary>Sequence number of the last durable line; the maximum value if the log has no writer.</summary>
    public ulong LastSequence
    {
        get
        {
            lock (_gate)
            {
                return isLive ? _last : ulong.MaxValue;
            }
        }
    }

    /// <summary>Time of the last durable line; null if there is none.</summary>
    public DateTimeOffset? LastTime
    {
        get
        {
            lock (_gate)
            {
                return _lastTime;
            }
        }
    }

    /// <summary>Names of files before the anchor that still exist. Once the log is open, only retention uses this.</summary>
    public IReadOnlyList<string> LeftBeforeAnchor { get; set; } = [];

    public string PathOf(ulong first, bool compressed) => DiskPath.Join(Directory, AuditFileName.Of(first, compressed));

    public string PathOf(AuditFile file) => PathOf(file.First, file.Compressed);

    public string AnchorPath => DiskPath.Join(Directory, AuditFormat.AnchorName);

    /// <summary>All files, oldest first.</summary>
    public AuditFile[] List()
    {
        lock (_gate)
        {
            return [.. _files.Values];
        }
    }

    /// <summary>Adds a file, or replaces its entry.</summary>
    public void Put(AuditFile file)
    {
        lock (_gate)
        {
            _files[file.First] = file;
        }
    }

    /// <summary>Replaces the entry of a file if it is still listed.</summary>
    public void Replace(AuditFile file)
    {
        lock (_gate)
        {
            if (_files.ContainsKey(file.First))
            {
                _files[file.First] = file;
            }
        }
    }

    public void Remove(ulong first)
    {
        lock (_gate)
        {
            _files.Remove(first);
        }
    }

    /// <summary>
    /// Records that the lines up to <paramref name="last"/> are durable and end at offset <paramref name="bytes"/> of the file that begins
    /// with <paramref name="first"/>.
    /// </summary>
    public void Advance(ulong first, long bytes, ulong last, DateTimeOffset lastTime)
    {
        lock (_gate)
        {
            _files[first] = new AuditFile(first, Compressed: false, bytes) { LastTime = lastTime };
            _last = last;
            _lastTime = lastTime;
        }
    }

    /// <summary>Records the last line that recovery found.</summary>
    public void Recovered(ulong last, DateTimeOffset lastTime)
    {
        lock (_gate)
        {
            _last = last;
            _lastTime = lastTime;
        }
    }

    /// <summary>
    /// Moves the start of the chain to the anchor, and moves the files before it from the list to <see cref="LeftBeforeAnchor"/>. Returns
    /// false and changes nothing while a scan is in progress.
    /// </summary>
    public bool TryBeginAt(AuditAnchor anchor)
    {
        lock (_gate)
        {
            if (_scans > 0)
            {
                return false;
            }

            _anchor = anchor;
            while (_files.Count > 0 && _files.Keys[0] < anchor.Sequence)
            {
                AuditFile file = _files.Values[0];
                LeftBeforeAnchor = [.. LeftBeforeAnchor, AuditFileName.Of(file.First, file.Compressed)];
                _files.RemoveAt(0);
            }

            return true;
        }
    }

    /// <summary>Pins the start of the chain until <see cref="EndScan"/>.</summary>
    public void BeginScan()
    {
        lock (_gate)
        {
            _scans++;
        }
    }

    public void EndScan()
    {
        lock (_gate)
        {
            _scans--;
        }
    }

    /// <summary>Opens the first file that begins at <paramref name="from"/> or later; null if there is none.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task<(AuditFile File, AuditLineReader Lines)?> OpenNextAsync(ulong from, CancellationToken cancellationToken)
    {
        using AsyncLock.Holder holder = await Names.EnterAsync(cancellationToken);
        AuditFile? file = null;
        long bytesMax;
        lock (_gate)
        {
            foreach (AuditFile candidate in _files.Values)
            {
                if (candidate.First >= from)
                {
                    file = candidate;
                    break;
                }
            }

            // The newest file of a live log may hold lines that are not durable yet; readers must not see them.
            bytesMax = isLive && file is not null && file.First == _files.Keys[^1] ? file.Bytes : long.MaxValue;
        }

        return file is null
            ? null
            : (file, new AuditLineReader(await AuditBytes.OpenAsync(Disk, PathOf(file), file.Compressed, bytesMax, cancellationToken)));
    }

    /// <summary>Number of the first line of the file that holds line <paramref name="sequence"/>, or of the first file.</summary>
    public ulong FirstOfFileWith(ulong sequence)
    {
        lock (_gate)
        {
            ulong first = _anchor.Sequence;
            foreach (ulong candidate in _files.Keys)
            {
                if (candidate > sequence)
                {
                    break;
                }

                first = Math.Max(first, candidate);
            }

            return first;
        }
    }
}
