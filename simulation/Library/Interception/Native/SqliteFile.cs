using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Interception.Files;
using static SimGraph.Simulation.Interception.Native.SqliteCode;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>A file that SQLite has opened, with its locks. Those of a process that has ended do not count.</summary>
internal sealed unsafe class SqliteFile
{
    private const int SharedLock = 1, ReservedLock = 2, PendingLock = 3, ExclusiveLock = 4;
    private const int LockState = 1, SizeHint = 5, ChunkSize = 6, PersistLog = 10, MapSize = 18, HasMoved = 20;
    private const long MapBytesMax = 0x7FFF_0000;

    private readonly Shared _shared;
    private int _level;
    private int _chunkBytes;
    private int _keepsLog;
    private long _mapBytes;

    public SqliteFile(int number, string path, SafeFileHandle handle, Shared shared)
    {
        (Number, Path, Handle, _shared) = (number, path, handle, shared);
        shared.Files.Add(this);
    }

    public int Number { get; }

    public string Path { get; }

    public SafeFileHandle Handle { get; }

    public bool IsReadOnly { get; init; }

    public SimulatedProcess Process { get; } = InterceptedRun.Current.Process;

    public SqliteIndex Index => field ??= new(this);

    /// <summary>The library that holds its mutex for new caches while it calls this file; null once the cache is open.</summary>
    public SqliteLibrary? OpensCacheOf { get; set; }

    public bool IsReserved => _level >= ReservedLock || Others.Any(static other => other._level >= ReservedLock);

    /// <summary>The other users of the same file, even if it has another name by now, or none.</summary>
    public IEnumerable<SqliteFile> Others => _shared.Files.Where(other => other != this && other.Process.Incarnation.IsAlive);

    public int Lock(int level)
    {
        int highest = Others.Select(static other => other._level).DefaultIfEmpty().Max();
        if (level <= _level || highest >= (level == SharedLock ? PendingLock : ReservedLock))
        {
            return level <= _level ? Ok : Busy;
        }

        // A descriptor that can only read cannot take a lock for writing.
        if (level > SharedLock && IsReadOnly && (level < ExclusiveLock || highest < SharedLock))
        {
            return FailedLock;
        }

        // A writer that waits for readers keeps new ones out.
        _level = level != ExclusiveLock || highest < SharedLock ? level : _level == ReservedLock ? PendingLock : _level;
        return _level == level ? Ok : Busy;
    }

    public void Unlock(int level) => _level = Math.Min(_level, level);

    public void Truncate(long length) => RandomAccess.SetLength(Handle, InChunks(length));

    /// <summary>Answers <c>sqlite3_file_control</c>, which SQLite also calls itself.</summary>
    public int Control(int operation, void* value)
    {
        switch (operation)
        {
            case LockState:
                *(int*)value = _level;
                break;
            case SizeHint when _chunkBytes > 0 && InChunks(*(long*)value) > RandomAccess.GetLength(Handle):
                Truncate(*(long*)value);
                break;
            case ChunkSize:
                _chunkBytes = *(int*)value;
                break;
            case PersistLog:
                _ = *(int*)value < 0 ? *(int*)value = _keepsLog : _keepsLog = Math.Sign(*(int*)value);
                break;
            case MapSize:
                (*(long*)value, _mapBytes) = (_mapBytes, *(long*)value < 0 ? _mapBytes : Math.Min(*(long*)value, MapBytesMax));
                break;
            case HasMoved:
                *(int*)value = FileCalls.StatusOf(Path)?.Number == NativeFiles.NodeOf(Handle) ? 0 : 1;
                break;
            default:
                return operation == SizeHint ? Ok : NotFound;
        }

        return Ok;
    }

    public void Close()
    {
        _shared.Files.Remove(this);
        Handle.Dispose();
    }

    private long InChunks(long length) => _chunkBytes <= 0 ? length : (length + _chunkBytes - 1) / _chunkBytes * _chunkBytes;

    /// <summary>What belongs to a file, and not to one of its names or users.</summary>
    internal sealed class Shared
    {
        /// <summary>The users of a database.</summary>
        public List<SqliteFile> Files { get; } = [];

        /// <summary>The users of the index of a log.</summary>
        public List<SqliteIndex> Indexes { get; } = [];

        /// <summary>The memory of that index. It stays, because the connections of a crashed process still point to it.</summary>
        public List<byte[]> Regions { get; } = [];

        /// <summary>How many of the regions are in use.</summary>
        public int RegionCount { get; set; }
    }
}
