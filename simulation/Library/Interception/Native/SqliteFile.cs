using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>A file that SQLite has opened, with its locks. Those of a process that has ended do not count.</summary>
/// <param name="handle">The simulated handle.</param>
/// <param name="database">What all connections to this file share.</param>
internal sealed unsafe class SqliteFile(SafeFileHandle handle, SqliteFile.Shared database)
{
    public const int Ok = 0, Busy = 5;

    private const int SharedLock = 1, ReservedLock = 2, PendingLock = 3, ExclusiveLock = 4;
    private const int Unlocks = 1, LocksShared = 4;

    private readonly SimulatedProcess _process = InterceptedRun.Current.Process;
    private int _level;
    private int _sharedSlots;
    private int _exclusiveSlots;
    private bool _usesMemory;

    public SafeFileHandle Handle => handle;

    public bool IsReserved => _level >= ReservedLock || Others.Any(static other => other._level >= ReservedLock);

    private IEnumerable<SqliteFile> Others => database.Files.Where(other => other != this && other._process.Incarnation.IsAlive);

    public int Lock(int level)
    {
        int highest = Others.Select(static other => other._level).DefaultIfEmpty().Max();
        if (level <= _level || highest >= (level == SharedLock ? PendingLock : ReservedLock))
        {
            return level <= _level ? Ok : Busy;
        }

        // A writer that waits for readers keeps new ones out.
        _level = level == ExclusiveLock && highest >= SharedLock ? PendingLock : level;
        return _level == level ? Ok : Busy;
    }

    public void Unlock(int level) => _level = Math.Min(_level, level);

    /// <summary>Returns a region of the index of the write-ahead log; 0 if it does not exist.</summary>
    public nint Map(int region, int size, bool extends)
    {
        // The first user must find no index, so that it recovers the log.
        if (!_usesMemory && !Others.Any(static other => other._usesMemory))
        {
            database.Regions.Clear();
        }

        _usesMemory = true;
        while (extends && database.Regions.Count <= region)
        {
            database.Regions.Add(GC.AllocateArray<byte>(size, pinned: true));
            database.Kept.Add(database.Regions[^1]);
        }

        return region < database.Regions.Count ? Marshal.UnsafeAddrOfPinnedArrayElement(database.Regions[region], 0) : 0;
    }

    public int LockSlots(int first, int count, int flags)
    {
        int slots = ((1 << count) - 1) << first;
        if ((flags & Unlocks) != 0)
        {
            (_sharedSlots, _exclusiveSlots) = (_sharedSlots & ~slots, _exclusiveSlots & ~slots);
            return Ok;
        }

        bool isShared = (flags & LocksShared) != 0;
        if (Others.Any(other => ((other._exclusiveSlots | (isShared ? 0 : other._sharedSlots)) & slots) != 0))
        {
            return Busy;
        }

        (isShared ? ref _sharedSlots : ref _exclusiveSlots) |= slots;
        return Ok;
    }

    public void Unmap() => (_usesMemory, _sharedSlots, _exclusiveSlots) = (false, 0, 0);

    public void Close()
    {
        database.Files.Remove(this);
        database.Kept.RemoveAll(_ => database.Files.Count == 0);
        handle.Dispose();
    }

    internal sealed class Shared
    {
        public List<SqliteFile> Files { get; } = [];

        public List<byte[]> Regions { get; } = [];

        /// <summary>The regions to which the connections of crashed processes still point.</summary>
        public List<byte[]> Kept { get; } = [];
    }
}
