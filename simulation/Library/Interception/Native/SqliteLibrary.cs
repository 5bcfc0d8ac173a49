// Three things in SQLite belong to the whole real process: its own virtual file systems, which any name in SQL can select, its random
// numbers, and the local time. The first run puts a callback in front of each. Outside all runs, those do what SQLite would do.
//
// Of its own file systems, a run may use only memdb. That shares its databases by their names, so each process gets other ones.

using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>A loaded build of SQLite.</summary>
internal sealed unsafe class SqliteLibrary
{
    private const int OpenMutex = 4, LocalTimeControl = 18, UsesCallback = 2, FirstVersionWithCallback = 3_038_000;

    // The positions of the fields of sqlite3_vfs, in words.
    private const int NextField = 2, NameField = 3, OpenField = 5, FullPathField = 8, LoadField = 9, RandomField = 13, SleepField = 14;
    private const int TimeField = 17;

    // The methods that the callbacks have replaced, by the address of their VFS. Like the VFS, they are those of the real process.
    private static readonly ConcurrentDictionary<nint, nint[]> Replaced = [];

    private readonly Dictionary<string, nint> _exports = [];

    private SqliteLibrary(nint handle) => Handle = handle;

    public nint Handle { get; }

    /// <summary>Whether the build has shared caches with mutexes.</summary>
    private bool LocksCaches => Export("sqlite3_enable_shared_cache") != 0 && Export("sqlite3_mutex_enter") != 0;

    public static SqliteLibrary Load(string name, Assembly caller)
    {
        InterceptedRun run = InterceptedRun.Current;
        using var real = new RealScope();
        var library = new SqliteLibrary(NativeDetours.LoadReally(name, caller));
        library.GuardFileSystems();
        SqliteRandom.Begin(run, library);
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
            // The first version of the structure ends before the last of these methods.
            var methods = new Span<nint>(files, *(int*)files > 1 ? TimeField + 1 : TimeField);
            if (!SqliteFileSystem.IsSimulated(files[NameField]) && Replaced.TryAdd((nint)files, methods.ToArray()))
            {
                Guard(methods);
            }
        }

        _ = mutex == 0 ? 0 : Call("sqlite3_mutex_leave", mutex);
    }

    private static void Guard(Span<nint> methods)
    {
        Volatile.Write(ref methods[OpenField], (nint)(delegate* unmanaged<nint*, byte*, nint*, int, nint, int>)&Open);
        Volatile.Write(ref methods[FullPathField], (nint)(delegate* unmanaged<nint*, byte*, int, byte*, int>)&GetFullPath);
        Volatile.Write(ref methods[RandomField], SqliteRandom.Method);
        if (IsInMemory(methods[NameField]))
        {
            // It would pass these calls on to the real default VFS.
            Volatile.Write(ref methods[LoadField], (nint)(delegate* unmanaged<nint, nint, nint>)&LoadExtension);
            Volatile.Write(ref methods[SleepField], (nint)(delegate* unmanaged<nint, int, int>)&Sleep);
            Volatile.Write(ref methods[TimeField], (nint)(delegate* unmanaged<nint, long*, int>)&GetTime);
        }
    }

    private static bool IsInMemory(nint name) => Marshal.PtrToStringUTF8(name) == SqliteUri.MemoryFileSystem;

    private static int Refuse() => SqliteThreads.Guard(static () => throw RefuseFileSystem(), SqliteCode.CannotOpen);

    private static nint MethodOf(nint vfs, int field) => PatchedRuntime.Current is null ? Replaced[vfs][field] : field switch
    {
        LoadField => (nint)(delegate* unmanaged<nint>)&SqliteFileSystem.LoadExtension,
        SleepField => (nint)(delegate* unmanaged<nint, int, int>)&SqliteFileSystem.Sleep,
        _ => (nint)(delegate* unmanaged<nint, long*, int>)&SqliteFileSystem.GetTime,
    };

    [UnmanagedCallersOnly]
    private static int Open(nint* files, byte* name, nint* opened, int flags, nint granted)
    {
        *opened = 0;
        var open = (delegate* unmanaged<nint*, byte*, nint*, int, nint, int>)Replaced[(nint)files][OpenField];
        return PatchedRuntime.Current is null || IsInMemory(files[NameField]) ? open(files, name, opened, flags, granted) : Refuse();
    }

    [UnmanagedCallersOnly]
    private static int GetFullPath(nint* files, byte* name, int capacity, byte* target) => PatchedRuntime.Current is null
        ? ((delegate* unmanaged<nint*, byte*, int, byte*, int>)Replaced[(nint)files][FullPathField])(files, name, capacity, target)
        : !IsInMemory(files[NameField]) ? Refuse()
        : SqliteThreads.Guard(() => NameInProcess(name, capacity, target), SqliteCode.CannotOpen);

    // Only a name that begins with a slash and has more characters is shared between connections.
    private static int NameInProcess(byte* name, int capacity, byte* target)
    {
        SqliteThreads threads = InterceptedRun.Current.Part<SqliteThreads>();
        if (SqliteUri.SharesCache(name) is true)
        {
            threads.ShareCaches();
        }

        string given = Marshal.PtrToStringUTF8((nint)name)!, process = InterceptedRun.Current.Process.Part<ProcessName>().Value;
        string own = given is ['/' or '\\', _, ..] ? $"/{process}{given}\0" : $"{process}/{given}\0";
        return Encoding.UTF8.TryGetBytes(own, new(target, capacity), out _) ? SqliteCode.Ok : SqliteCode.CannotOpen;
    }

    [UnmanagedCallersOnly]
    private static nint LoadExtension(nint vfs, nint path) => ((delegate* unmanaged<nint, nint, nint>)MethodOf(vfs, LoadField))(vfs, path);

    [UnmanagedCallersOnly]
    private static int Sleep(nint vfs, int time) => ((delegate* unmanaged<nint, int, int>)MethodOf(vfs, SleepField))(vfs, time);

    [UnmanagedCallersOnly]
    private static int GetTime(nint vfs, long* time) => ((delegate* unmanaged<nint, long*, int>)MethodOf(vfs, TimeField))(vfs, time);

    // SQLite reads only the first six fields of the struct tm, and asks only for times from 1970 to 2038. It holds a mutex meanwhile.
    [UnmanagedCallersOnly]
    private static int GetLocalTime(long* seconds, int* fields)
    {
        TimeZoneInfo? simulated = (PatchedRuntime.Current as InterceptedRun)?.Process.TimeZone;
        using var real = new RealScope();
        DateTimeOffset time = TimeZoneInfo.ConvertTime(DateTimeOffset.FromUnixTimeSeconds(*seconds), simulated ?? TimeZoneInfo.Local);
        ReadOnlySpan<int> values = [time.Second, time.Minute, time.Hour, time.Day, time.Month - 1, time.Year - 1900];
        values.CopyTo(new Span<int>(fields, values.Length));
        return 0;
    }

    private sealed class ProcessName
    {
        public string Value { get; } = $"{InterceptedRun.Really(Guid.NewGuid):N}";
    }
}
