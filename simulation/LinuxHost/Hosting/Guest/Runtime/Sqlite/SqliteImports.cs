using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Guest.Runtime.Libc;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix;
using SimGraph.Posix.Libraries;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>The C library as SQLite sees it: the functions that a program's own P/Invokes get, and a few more.</summary>
internal static unsafe class SqliteImports
{
    private const int RandomDevice = int.MaxValue;

    // Keeps the delegates alive.
    private static readonly ConcurrentDictionary<string, Import?> Imports = new(StringComparer.Ordinal);

    private static readonly NativeFunction[] Own =
    [
        new("localtime", "p", static (a, ref _) => SplitTime(*(long*)a[0], Scratch + 1)),
        new("localtime_r", "pp", static (a, ref _) => SplitTime(*(long*)a[0], (int*)a[1])),
        new("dlopen", "pi", LoadExtension),

        // Without a helper thread, SQLite sorts on the calling thread.
        new("pthread_create", "", static (_, ref _) => ErrorNumber.TryAgain),

        // After a null result of mremap, SQLite maps the file again.
        new("fchown utime utimes mremap pthread_mutex_destroy", "", static (_, ref _) => 0),
    ];

    [ThreadStatic]
    private static int[]? t_scratch;

    // The C calling convention permits a caller to pass fewer arguments.
    private delegate long Import(long a, long b, long c, long d, long e, long f);

    /// <summary>SQLite's errno, which the runtime cannot overwrite, followed by the result of <c>localtime</c>.</summary>
    private static int* Scratch =>
        (int*)Marshal.UnsafeAddrOfPinnedArrayElement(t_scratch ??= GC.AllocateArray<int>(16, pinned: true), 0);

    private static SqliteHeap Heap => Caller.Process!.Assemblies.Sqlite.Heap;

    /// <summary>Returns the function that replaces an import, or 0 for a pure function such as <c>memcpy</c>.</summary>
    public static nint Find(string name) => name switch
    {
        "malloc" => (nint)(delegate* unmanaged<nuint, nint>)&Allocate,
        "realloc" => (nint)(delegate* unmanaged<nint, nuint, nint>)&Resize,
        "free" => (nint)(delegate* unmanaged<nint, void>)&Free,
        "pthread_mutex_init" => (nint)(delegate* unmanaged<SqliteMutex*, int>)&SqliteMutex.Initialize,
        "pthread_mutex_lock" => (nint)(delegate* unmanaged<SqliteMutex*, int>)&SqliteMutex.Lock,
        "pthread_mutex_trylock" => (nint)(delegate* unmanaged<SqliteMutex*, int>)&SqliteMutex.TryLock,
        "pthread_mutex_unlock" => (nint)(delegate* unmanaged<SqliteMutex*, int>)&SqliteMutex.Unlock,
        "malloc_usable_size" => (nint)(delegate* unmanaged<nint, nuint>)&SizeOf,
        "__errno_location" => (nint)(delegate* unmanaged<int*>)&LocateError,
        _ => Imports.GetOrAdd(name, Create) is { } import ? Marshal.GetFunctionPointerForDelegate(import) : 0,
    };

    [UnmanagedCallersOnly]
    private static nint Allocate(nuint size) => Heap.Resize(0, size);

    [UnmanagedCallersOnly]
    private static nint Resize(nint block, nuint size) => Heap.Resize(block, size);

    [UnmanagedCallersOnly]
    private static void Free(nint block) => Heap.Free(block);

    [UnmanagedCallersOnly]
    private static nuint SizeOf(nint block) => Heap.SizeOf(block);

    [UnmanagedCallersOnly]
    private static int* LocateError() => Scratch;

    private static Import? Create(string name)
    {
        NativeFunction? function = Array.Find(Own, own => own.Names.Split(' ').Contains(name))
            ?? (NativeLibraries.Find(NativeLibraries.C, name) is { } number ? NativeLibraries.Get(number) : null);
        if (function is null)
        {
            return null;
        }

        function = Adapt(function);
        return (a, b, c, d, e, f) =>
        {
            long* values = stackalloc[] { a, b, c, d, e, f, 0 };
            long result = NativeCalls.ExecuteGuarded(function, values);
            (*Scratch, Caller.Error) = (Caller.Error != 0 ? Caller.Error : *Scratch, 0);
            return result;
        };
    }

    private static NativeFunction Adapt(NativeFunction function) => function.Names.Split(' ')[0] switch
    {
        "open" => function with { Handler = (a, ref _) => OpenDatabase(function, a) },
        "stat" or "lstat" or "access" or "unlink" => function with { Handler = (a, ref _) => CallWithPath(function, a) },
        "read" => function with { Handler = (a, ref real) => a.Int(0) == RandomDevice ? ReadRandom(a) : function.Handler(a, ref real) },
        "close" => function with { Handler = (a, ref real) => a.Int(0) == RandomDevice ? 0 : function.Handler(a, ref real) },
        _ => function,
    };

    private static long OpenDatabase(NativeFunction function, NativeArguments a)
    {
        if (a.Text(0) == "/dev/urandom")
        {
            return RandomDevice;
        }

        if (!DatabaseCopies.TryCopy(Caller.Process!, a.Text(0)))
        {
            UnsupportedCalls.EndRun("open", $" for a real database of more than {VolumeContent.BytesMax >> 20} MiB, such as {a.Text(0)}");
        }

        return CallWithPath(function, a);
    }

    private static long CallWithPath(NativeFunction function, NativeArguments a)
    {
        fixed (byte* path = Encoding.UTF8.GetBytes($"{DatabaseCopies.Map(Caller.Process!, a.Text(0))}\0"))
        {
            long* values = stackalloc[] { (long)path, a[1], a[2], 0, 0, 0, 0 };
            return NativeCalls.Execute(function, values);
        }
    }

    private static long ReadRandom(NativeArguments a)
    {
        Caller.Process!.Randomness.NextBytes(new Span<byte>(a.Bytes(1), a.Count(2)));
        return a.Count(2);
    }

    /// <summary>Fills the fields of a <c>struct tm</c> that SQLite reads, in the time zone of the process.</summary>
    private static long SplitTime(long seconds, int* fields)
    {
        const int FirstYear = 1900;
        DateTimeOffset time = DateTimeOffset.FromUnixTimeSeconds(seconds).ToLocalTime();
        ReadOnlySpan<int> values = [time.Second, time.Minute, time.Hour, time.Day, time.Month - 1, time.Year - FirstYear];
        values.CopyTo(new Span<int>(fields, values.Length));
        return (long)fields;
    }

    // An extension is a native library like any other: its own calls would reach the real system.
    private static long LoadExtension(NativeArguments a, ref bool real)
    {
        UnsupportedCalls.Refuse($"{Caller.Process!.Assemblies.Sqlite.Name}!dlopen");
        real = true;
        return 0;
    }
}
