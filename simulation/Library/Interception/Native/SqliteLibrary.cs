// Two things in SQLite belong to the whole real process: its own virtual file systems, which any name in SQL can select, and the local
// time. The first run puts a callback in front of each. On a thread outside all runs, those callbacks do what SQLite would do.

using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>A loaded build of SQLite.</summary>
internal sealed unsafe class SqliteLibrary
{
    private const int OpenMutex = 4, LocalTimeControl = 18, UsesCallback = 2, FirstVersionWithCallback = 3_038_000;

    // The positions of the fields of sqlite3_vfs, in words.
    private const int NextField = 2, NameField = 3, OpenField = 5, FullPathField = 8;

    // The methods that the callbacks have replaced, by the address of their VFS. Like the VFS, they are those of the real process.
    private static readonly ConcurrentDictionary<nint, (nint Open, nint GetFullPath)> Replaced = [];

    private readonly Dictionary<string, nint> _exports = [];

    private SqliteLibrary(nint handle) => Handle = handle;

    public nint Handle { get; }

    /// <summary>Whether the build has shared caches with mutexes.</summary>
    private bool LocksCaches => Export("sqlite3_enable_shared_cache") != 0 && Export("sqlite3_mutex_enter") != 0;

    public static SqliteLibrary Load(string name, Assembly caller)
    {
        using var real = new RealScope();
        var library = new SqliteLibrary(NativeDetours.LoadReally(name, caller));
        library.GuardFileSystems();
        if ((int)library.Call("sqlite3_libversion_number") >= FirstVersionWithCallback
            && library.Export("sqlite3_test_control") is not 0 and nint control)
        {
            // The function has variable arguments. Apple's processors take those from the stack, where the last two are.
            nint callback = (nint)(delegate* unmanaged<long*, int*, int>)&GetLocalTime;
            _ = ((delegate* unmanaged<int, nint, nint, nint, nint, nint, nint, nint, nint, nint, int>)control)(
                LocalTimeControl, UsesCallback, callback, 0, 0, 0, 0, 0, UsesCallback, callback);
        }

        return library;
    }

    public static Exception RefuseFileSystem() =>
        InterceptedRun.Current.Refuse("opens a SQLite database with a VFS of its own", "use the default VFS");

    /// <summary>Returns 0 if the build lacks the function.</summary>
    public nint Export(string function)
    {
        if (!_exports.TryGetValue(function, out nint address))
        {
            using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
            _exports[function] = address = NativeLibrary.TryGetExport(Handle, function, out nint found) ? found : 0;
        }

        return address;
    }

    public nint Call(string function, nint first = 0, nint second = 0, nint third = 0, nint fourth = 0) =>
        Export(function) is not 0 and nint address
            ? ((delegate* unmanaged<nint, nint, nint, nint, nint>)address)(first, second, third, fourth)
            : throw new EntryPointNotFoundException($"This build of SQLite lacks {function}.");

    /// <summary>
    /// Executes a callback without the mutex that SQLite holds while it opens a shared cache. All runs and tests have the same one, and a
    /// process that crashed in the callback would keep it. <see cref="SqliteThreads"/> keeps out the other threads of the process.
    /// </summary>
    public int WithoutOpenMutex(Func<int> callback)
    {
        if (!LocksCaches)
        {
            return callback();
        }

        nint mutex = Call("sqlite3_mutex_alloc", OpenMutex);
        Call("sqlite3_mutex_leave", mutex);
        try
        {
            return callback();
        }
        finally
        {
            Call("sqlite3_mutex_enter", mutex);
        }
    }

    private void GuardFileSystems()
    {
        const int MainMutex = 2;
        nint mutex = Export("sqlite3_mutex_enter") == 0 ? 0 : Call("sqlite3_mutex_alloc", MainMutex);
        nint* first = (nint*)Call("sqlite3_vfs_find");

        // This mutex protects the list, which other runs change.
        _ = mutex == 0 ? 0 : Call("sqlite3_mutex_enter", mutex);
        for (nint* files = first; files is not null; files = (nint*)files[NextField])
        {
            if (!SqliteFileSystem.IsSimulated(files[NameField]) && Replaced.TryAdd((nint)files, (files[OpenField], files[FullPathField])))
            {
                Volatile.Write(ref files[OpenField], (nint)(delegate* unmanaged<nint*, byte*, nint*, int, nint, int>)&Open);
                Volatile.Write(ref files[FullPathField], (nint)(delegate* unmanaged<nint*, byte*, int, nint, int>)&GetFullPath);
            }
        }

        _ = mutex == 0 ? 0 : Call("sqlite3_mutex_leave", mutex);
    }

    // sqlite3_deserialize uses the VFS memdb, where only a name that begins with a slash is shared with other connections.
    private static bool IsAllowed(nint* files, byte* name) => PatchedRuntime.Current is null
        || (Marshal.PtrToStringUTF8(files[NameField]) == "memdb" && (name is null || *name is not ((byte)'/' or (byte)'\\')));

    private static int Refuse() => SqliteThreads.Guard(static () => throw RefuseFileSystem(), SqliteCode.CannotOpen);

    [UnmanagedCallersOnly]
    private static int Open(nint* files, byte* name, nint* opened, int flags, nint granted)
    {
        *opened = 0;
        return !IsAllowed(files, name) ? Refuse()
            : ((delegate* unmanaged<nint*, byte*, nint*, int, nint, int>)Replaced[(nint)files].Open)(files, name, opened, flags, granted);
    }

    [UnmanagedCallersOnly]
    private static int GetFullPath(nint* files, byte* name, int capacity, nint target) => !IsAllowed(files, name) ? Refuse()
        : ((delegate* unmanaged<nint*, byte*, int, nint, int>)Replaced[(nint)files].GetFullPath)(files, name, capacity, target);

    // SQLite reads only the first six fields of the struct tm, and asks only for times from 1970 to 2038. It holds a mutex meanwhile.
    [UnmanagedCallersOnly]
    private static int GetLocalTime(long* seconds, int* fields)
    {
        TimeZoneInfo? simulated = (PatchedRuntime.Current as InterceptedRun)?.Process.Machine.Options.TimeZone;
        using var real = new RealScope();
        DateTimeOffset time = TimeZoneInfo.ConvertTime(DateTimeOffset.FromUnixTimeSeconds(*seconds), simulated ?? TimeZoneInfo.Local);
        ReadOnlySpan<int> values = [time.Second, time.Minute, time.Hour, time.Day, time.Month - 1, time.Year - 1900];
        values.CopyTo(new Span<int>(fields, values.Length));
        return 0;
    }
}
