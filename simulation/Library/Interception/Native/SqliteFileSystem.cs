// The callbacks use the files of .NET, and so the disk of the running machine. They may block their thread. No exception may pass through
// SQLite, so each returns an error instead, also when the run is over.

using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Simulation.Interception.Files;
using SimGraph.Simulation.Interception.Threads;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The <c>sqlite3_vfs</c> of one run.</summary>
internal sealed unsafe class SqliteFileSystem
{
    private const int Ok = SqliteFile.Ok, InputOutput = 10, NotFound = 12, Full = 13, CannotOpen = 14, ShortRead = 522;
    private const int OpenReadOnly = 1, OpenCreate = 4, OpenDeleteOnClose = 8, OpenMainDatabase = 0x100, PathBytesMax = 1024;

    // The start of 1970 as a Julian day, in milliseconds.
    private const long UnixEpoch = 210_866_760_000_000;

    private static readonly nint FileMethods = Allocate(
        2, (nint)(delegate* unmanaged<Opened*, int>)&Close, (nint)(delegate* unmanaged<Opened*, nint, int, long, int>)&Read,
        (nint)(delegate* unmanaged<Opened*, nint, int, long, int>)&Write, (nint)(delegate* unmanaged<Opened*, long, int>)&Truncate,
        (nint)(delegate* unmanaged<Opened*, int>)&Sync, (nint)(delegate* unmanaged<Opened*, long*, int>)&GetSize,
        (nint)(delegate* unmanaged<Opened*, int, int>)&Lock, (nint)(delegate* unmanaged<Opened*, int, int>)&Unlock,
        (nint)(delegate* unmanaged<Opened*, int*, int>)&IsReserved, (nint)(delegate* unmanaged<int>)&Control,
        (nint)(delegate* unmanaged<int>)&GetSectorSize, (nint)(delegate* unmanaged<int>)&GetCharacteristics,
        (nint)(delegate* unmanaged<Opened*, int, int, int, nint*, int>)&Map,
            (nint)(delegate* unmanaged<Opened*, int, int, int, int>)&LockSlots,
        (nint)(delegate* unmanaged<int>)&DoNothing, (nint)(delegate* unmanaged<Opened*, int>)&Unmap);

    private readonly List<SqliteFile?> _files = [];
    private readonly Dictionary<(object Disk, string Place), SqliteFile.Shared> _databases = [];
    private readonly List<RunThread> _blocked = [];
    private readonly delegate* unmanaged<nint, int> _unregister;
    private readonly nint _vfs;

    public SqliteFileSystem(nint register, nint unregister)
    {
        nint nothing = (nint)(delegate* unmanaged<int>)&DoNothing;
        Name = Marshal.StringToCoTaskMemUTF8($"simgraph-{InterceptedRun.Really(Guid.NewGuid)}");

        // The version, the size of a file's structure and the longest path are 32 bits each.
        _vfs = Allocate(
            2 | ((nint)sizeof(Opened) << 32), PathBytesMax, 0, Name, 0,
                (nint)(delegate* unmanaged<nint, nint, Opened*, int, int*, int>)&Open,
            (nint)(delegate* unmanaged<nint, nint, int, int>)&Delete, (nint)(delegate* unmanaged<nint, nint, int, int*, int>)&Access,
            (nint)(delegate* unmanaged<nint, nint, int, byte*, int>)&GetFullPath, nothing, nothing, nothing, nothing, nothing,
            (nint)(delegate* unmanaged<nint, int, int>)&Sleep, nothing, nothing, (nint)(delegate* unmanaged<nint, long*, int>)&GetTime);
        _unregister = (delegate* unmanaged<nint, int>)unregister;
        _ = ((delegate* unmanaged<nint, int, int>)register)(_vfs, 0);
        InterceptedRun.Current.Part<Own>().Value = this;
    }

    /// <summary>Its name, in UTF-8.</summary>
    public nint Name { get; }

    /// <summary>The threads that wait inside SQLite.</summary>
    public IReadOnlyList<RunThread> Blocked => _blocked;

    /// <summary>The thread whose wait the end of the run has turned into an error. Native code is still on its stack.</summary>
    public RunThread? Ended { get; private set; }

    /// <param name="isInUse">Whether a connection still points to it. Its address must then never become that of another run.</param>
    public void Unregister(bool isInUse)
    {
        _ = _unregister(_vfs);
        Marshal.FreeCoTaskMem(Name);
        NativeMemory.Free(isInUse ? null : (void*)_vfs);
    }

    private static nint Allocate(params ReadOnlySpan<nint> fields)
    {
        nint* structure = (nint*)NativeMemory.Alloc((nuint)fields.Length, (nuint)sizeof(nint));
        fields.CopyTo(new Span<nint>(structure, fields.Length));
        return (nint)structure;
    }

    // Without a run, a crashed process or an ended run is closing its connections, which must change nothing.
    private static int Guard(Func<SqliteFileSystem, int> call, int error = InputOutput)
    {
        if (PatchedRuntime.Current is not InterceptedRun { World.IsUnwinding: false } run)
        {
            return error;
        }

        (SqliteFileSystem self, RunThread thread) = (run.Part<Own>().Value!, run.Baton.EnsureSelf());
        self._blocked.Add(thread);
        try
        {
            return call(self);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return failure.HResult == ErrorNumber.NoSpace ? Full : error;
        }
        catch (RunEndedException)
        {
            self.Ended = thread;
            return error;
        }
        finally
        {
            self._blocked.Remove(thread);
        }
    }

    private static int With(Opened* opened, Func<SqliteFile, int> call)
    {
        int index = opened->Index;
        return Guard(self => call(self._files[index]!));
    }

    private static int With(Opened* opened, Action<SqliteFile> call) => With(opened, file =>
    {
        call(file);
        return Ok;
    });

    [UnmanagedCallersOnly]
    private static int Open(nint vfs, nint name, Opened* opened, int flags, int* granted)
    {
        *opened = default;
        int index = 0, status = Guard(self => (index = self.Add(Marshal.PtrToStringUTF8(name), flags)) * 0, CannotOpen);
        *opened = status == Ok ? new Opened(FileMethods, index) : default;
        _ = granted is null ? 0 : *granted = flags;
        return status;
    }

    [UnmanagedCallersOnly]
    private static int Delete(nint vfs, nint name, int flushesFolder) => Guard(_ =>
    {
        string path = Marshal.PtrToStringUTF8(name)!;
        File.Delete(path);
        using SafeFileHandle? folder = flushesFolder == 0 ? null : FileDetours.OpenFolder(Path.GetDirectoryName(path)!);
        (folder is null ? null : (Action<SafeFileHandle>)RandomAccess.FlushToDisk)?.Invoke(folder!);
        return Ok;
    });

    // As on Unix, an empty file does not count.
    [UnmanagedCallersOnly]
    private static int Access(nint vfs, nint name, int kind, int* exists) => Guard(_ =>
    {
        *exists = FileCalls.StatusOf(Marshal.PtrToStringUTF8(name)!) is { } status && (status.Length > 0 || kind != 0) ? 1 : 0;
        return Ok;
    });

    [UnmanagedCallersOnly]
    private static int GetFullPath(nint vfs, nint name, int capacity, byte* target) => Guard(
        _ => System.Text.Encoding.UTF8.TryGetBytes(
            $"{Path.GetFullPath(Marshal.PtrToStringUTF8(name)!)}\0", new(target, capacity), out int _) ? Ok : CannotOpen,
        CannotOpen);

    [UnmanagedCallersOnly]
    private static int Sleep(nint vfs, int microseconds) => Guard(_ =>
    {
        InterceptedRun.Current.Waits.Wait("a lock of SQLite", TimeSpan.FromMicroseconds(microseconds), static () =>
            false, isInterruptible: false);
        return microseconds;
    });

    [UnmanagedCallersOnly]
    private static int GetTime(nint vfs, long* time) =>
        Guard(_ => (int)(0 * (*time = UnixEpoch + InterceptedRun.Current.Process.Machine.Clock.WallTime.ToUnixTimeMilliseconds())));

    [UnmanagedCallersOnly]
    private static int Close(Opened* opened)
    {
        int index = opened->Index;
        With(opened, static file => file.Close());
        return Guard(self => (self._files[index] = null) is null ? Ok : InputOutput, error: Ok);
    }

    [UnmanagedCallersOnly]
    private static int Read(Opened* opened, nint target, int length, long offset) => With(opened, file =>
    {
        var bytes = new Span<byte>((void*)target, length);
        int count = RandomAccess.Read(file.Handle, bytes, offset);
        bytes[count..].Clear();
        return count == length ? Ok : ShortRead;
    });

    [UnmanagedCallersOnly]
    private static int Write(Opened* opened, nint source, int length, long offset) =>
        With(opened, file => RandomAccess.Write(file.Handle, new ReadOnlySpan<byte>((void*)source, length), offset));

    [UnmanagedCallersOnly]
    private static int Truncate(Opened* opened, long length) => With(opened, file => RandomAccess.SetLength(file.Handle, length));

    [UnmanagedCallersOnly]
    private static int Sync(Opened* opened) => With(opened, static file => RandomAccess.FlushToDisk(file.Handle));

    [UnmanagedCallersOnly]
    private static int GetSize(Opened* opened, long* length) => With(opened, file => { *length = RandomAccess.GetLength(file.Handle); });

    [UnmanagedCallersOnly]
    private static int Lock(Opened* opened, int level) => With(opened, file => file.Lock(level));

    [UnmanagedCallersOnly]
    private static int Unlock(Opened* opened, int level) => With(opened, file => file.Unlock(level));

    [UnmanagedCallersOnly]
    private static int IsReserved(Opened* opened, int* isReserved) => With(opened, file => { *isReserved = file.IsReserved ? 1 : 0; });

    [UnmanagedCallersOnly]
    private static int Map(Opened* opened, int region, int size, int extends, nint* address) =>
        With(opened, file => { *address = file.Map(region, size, extends != 0); });

    [UnmanagedCallersOnly]
    private static int LockSlots(Opened* opened, int first, int count, int flags) =>
        With(opened, file => file.LockSlots(first, count, flags));

    [UnmanagedCallersOnly]
    private static int Unmap(Opened* opened) => With(opened, static file => file.Unmap());

    [UnmanagedCallersOnly]
    private static int Control() => NotFound;

    [UnmanagedCallersOnly]
    private static int GetSectorSize() => 4096;

    // As on Unix, a torn write changes no bytes outside its range (SQLITE_IOCAP_POWERSAFE_OVERWRITE).
    [UnmanagedCallersOnly]
    private static int GetCharacteristics() => 0x1000;

    [UnmanagedCallersOnly]
    private static int DoNothing() => 0;

    private int Add(string? name, int flags)
    {
        // A pool keeps its connections, and so their files, until the process ends.
        Incarnation process = InterceptedRun.Current.Process.Incarnation;
        using SimulatedTask.Interruption asProcess = process.EnsureOwnTask().Enter();
        string path = name ?? Path.Join(Path.GetTempPath(), Path.GetRandomFileName());
        if ((flags & OpenMainDatabase) == 0)
        {
            // A journal has salts from the one generator of the real process. They change no decision of SQLite.
            process.Machine.Disk.SaltedPaths.Add(Places.Of(path));
        }

        SafeFileHandle handle = File.OpenHandle(
            path, (flags & OpenCreate) != 0 ? FileMode.OpenOrCreate : FileMode.Open,
            (flags & OpenReadOnly) != 0 ? FileAccess.Read : FileAccess.ReadWrite,
            FileShare.ReadWrite | FileShare.Delete, (flags & OpenDeleteOnClose) != 0 ? FileOptions.DeleteOnClose : FileOptions.None);
        SqliteFile.Shared database =
            CollectionsMarshal.GetValueRefOrAddDefault(_databases, (process.Machine.Disk, Places.Of(path)), out _) ??= new();
        _files.Add(new SqliteFile(handle, database));
        database.Files.Add(_files[^1]!);
        return _files.Count - 1;
    }

    /// <summary>A <c>sqlite3_file</c>, with its position in the list of the run.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Opened(nint Methods, int Index);

    private sealed class Own
    {
        public SqliteFileSystem? Value { get; set; }
    }
}
