// SQLite maps the index of a write-ahead log from the file NAME-shm. Its first user discards the content, so the bytes need not be on
// the disk: the simulated file has only the right length. As on Linux, a process opens that file once for each database, and its own
// locks on the file do not keep it out. That matters when a database has been replaced, and the old and the new one have the same index.

using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Interception.Files;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>One connection's use of the index of a write-ahead log.</summary>
internal sealed class SqliteIndex(SqliteFile database)
{
    private const int Unlocks = 1, LocksShared = 4, BytesOfNewFile = 3;

    private Opening? _opening;
    private int _sharedSlots;
    private int _exclusiveSlots;

    private SimulatedProcess Process => database.Process;

    private Opening? OpeningOfProcess => database.Others.Where(other => other.Process == Process)
        .Select(static other => other.Index._opening).OfType<Opening>().FirstOrDefault();

    public void Open()
    {
        if (_opening is not null || TryJoin())
        {
            return;
        }

        int mode = (FileCalls.StatusOf(database.Path)?.Mode ?? FileCalls.Permissions) & NodeStatus.AllPermissions;
        string path = $"{database.Path}-shm";
        SafeFileHandle handle = SqliteFiles.OpenForProcess(path, OpenFlags.ReadWrite | OpenFlags.Create, mode);
        try
        {
            // Another thread may open the index while this one waits for the disk.
            SqliteFile.Shared file = InterceptedRun.Current.Part<SqliteFiles>().NodeOf(handle);
            bool IsFirst() => OpeningOfProcess is null && !file.Indexes.Exists(IsOfOtherProcess);
            if (IsFirst())
            {
                RandomAccess.SetLength(handle, BytesOfNewFile);
            }

            if (IsFirst())
            {
                file.Regions.ForEach(static region => Array.Clear(region));
                file.RegionCount = 0;
            }

            Use(OpeningOfProcess ?? new Opening(path, handle, file));
        }
        finally
        {
            (_opening?.Handle == handle ? null : handle)?.Dispose();
        }
    }

    /// <summary>Returns the address of a region; 0 if it does not exist.</summary>
    public nint Map(int region, int size, bool extends)
    {
        SqliteFile.Shared file = _opening!.File;
        if (extends && region >= file.RegionCount)
        {
            RandomAccess.Write(_opening.Handle, [0], ((region + 1L) * size) - 1);
            file.RegionCount = Math.Max(file.RegionCount, region + 1);
        }

        while (file.Regions.Count < file.RegionCount)
        {
            file.Regions.Add(GC.AllocateArray<byte>(size, pinned: true));
        }

        return region < file.RegionCount ? Marshal.UnsafeAddrOfPinnedArrayElement(file.Regions[region], 0) : 0;
    }

    public int Lock(int first, int count, int flags)
    {
        if (_opening is null)
        {
            return SqliteCode.FailedIndexLock;
        }

        int slots = ((1 << count) - 1) << first;
        if ((flags & Unlocks) != 0)
        {
            (_sharedSlots, _exclusiveSlots) = (_sharedSlots & ~slots, _exclusiveSlots & ~slots);
            return SqliteCode.Ok;
        }

        // A connection cannot upgrade its own lock either.
        bool isShared = (flags & LocksShared) != 0;
        if (_opening.File.Indexes.Exists(other => (other._opening == _opening || IsOfOtherProcess(other))
            && ((other._exclusiveSlots | (isShared ? 0 : other._sharedSlots)) & slots) != 0))
        {
            return SqliteCode.Busy;
        }

        (isShared ? ref _sharedSlots : ref _exclusiveSlots) |= slots;
        return SqliteCode.Ok;
    }

    public void Close(bool deletes)
    {
        Opening? closed = _opening;
        closed?.File.Indexes.Remove(this);
        (_opening, _sharedSlots, _exclusiveSlots) = (null, 0, 0);
        if (closed is not null && OpeningOfProcess is null)
        {
            using SafeFileHandle handle = closed.Handle;
            _ = deletes && NativeFiles.Delete(closed.Path);
        }
    }

    private bool IsOfOtherProcess(SqliteIndex other) => other.Process != Process && other.Process.Incarnation.IsAlive;

    private bool TryJoin()
    {
        if (OpeningOfProcess is { } opening)
        {
            Use(opening);
        }

        return _opening is not null;
    }

    private void Use(Opening opening) => (_opening = opening).File.Indexes.Add(this);

    private sealed class Opening(string path, SafeFileHandle handle, SqliteFile.Shared file)
    {
        public string Path => path;

        public SafeFileHandle Handle => handle;

        public SqliteFile.Shared File => file;
    }
}
