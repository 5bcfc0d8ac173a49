using System.Runtime.InteropServices;
using static SimGraph.Simulation.Interception.Native.SqliteCode;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The <c>sqlite3_io_methods</c> of all simulated files.</summary>
internal static unsafe class SqliteFileMethods
{
    // A torn write changes no bytes outside its range, and a part of a page can be read.
    private const int PowersafeOverwrite = 0x1000, SubpageRead = 0x8000;

    private static readonly nint Table = Allocate(
        3, (nint)(delegate* unmanaged<Opened*, int>)&Close, (nint)(delegate* unmanaged<Opened*, nint, int, long, int>)&Read,
        (nint)(delegate* unmanaged<Opened*, nint, int, long, int>)&Write, (nint)(delegate* unmanaged<Opened*, long, int>)&Truncate,
        (nint)(delegate* unmanaged<Opened*, int>)&Sync, (nint)(delegate* unmanaged<Opened*, long*, int>)&GetSize,
        (nint)(delegate* unmanaged<Opened*, int, int>)&Lock, (nint)(delegate* unmanaged<Opened*, int, int>)&Unlock,
        (nint)(delegate* unmanaged<Opened*, int*, int>)&IsReserved, (nint)(delegate* unmanaged<Opened*, int, void*, int>)&Control,
        (nint)(delegate* unmanaged<int>)&GetSectorSize, (nint)(delegate* unmanaged<int>)&GetCharacteristics,
        (nint)(delegate* unmanaged<Opened*, int, int, int, nint*, int>)&Map,
        (nint)(delegate* unmanaged<Opened*, int, int, int, int>)&LockSlots, (nint)(delegate* unmanaged<int>)&DoNothing,
        (nint)(delegate* unmanaged<Opened*, int, int>)&Unmap, (nint)(delegate* unmanaged<nint, long, int, nint*, int>)&Fetch,
        (nint)(delegate* unmanaged<int>)&DoNothing);

    public static Opened Describe(SqliteFile file) => new(Table, file.Number);

    public static nint Allocate(params ReadOnlySpan<nint> fields)
    {
        nint* structure = (nint*)NativeMemory.Alloc((nuint)fields.Length, (nuint)sizeof(nint));
        fields.CopyTo(new Span<nint>(structure, fields.Length));
        return (nint)structure;
    }

    private static int With(Opened* opened, int error, Func<SqliteFile, int> call, int? errorIfFull = null) => SqliteThreads.Guard(
        () =>
        {
            SqliteFile file = InterceptedRun.Current.Part<SqliteFiles>()[opened->Number];
            return file.OpensCacheOf?.WithoutOpenMutex(() => call(file)) ?? call(file);
        },
        error,
        errorIfFull);

    private static int With(Opened* opened, int error, Action<SqliteFile> call, int? errorIfFull = null) => With(
        opened,
        error,
        file =>
        {
            call(file);
            return Ok;
        },
        errorIfFull);

    [UnmanagedCallersOnly]
    private static int Close(Opened* opened) => With(opened, Ok, static file => InterceptedRun.Current.Part<SqliteFiles>().Close(file));

    [UnmanagedCallersOnly]
    private static int Read(Opened* opened, nint target, int length, long offset) => With(opened, DamagedDisk, file =>
    {
        var bytes = new Span<byte>((void*)target, length);
        int count = RandomAccess.Read(file.Handle, bytes, offset);
        bytes[count..].Clear();

        // To read the header is the last step of opening a database.
        file.OpensCacheOf = null;
        return count == length ? Ok : ShortRead;
    });

    [UnmanagedCallersOnly]
    private static int Write(Opened* opened, nint source, int length, long offset) =>
        With(opened, FailedWrite, file => RandomAccess.Write(file.Handle, new ReadOnlySpan<byte>((void*)source, length), offset), Full);

    [UnmanagedCallersOnly]
    private static int Truncate(Opened* opened, long length) => With(opened, FailedTruncation, file => file.Truncate(length));

    [UnmanagedCallersOnly]
    private static int Sync(Opened* opened) => With(opened, FailedFlush, static file => RandomAccess.FlushToDisk(file.Handle));

    // On Unix, SQLite takes a file of one byte for an empty one.
    [UnmanagedCallersOnly]
    private static int GetSize(Opened* opened, long* length) =>
        With(opened, FailedStatus, file => { *length = RandomAccess.GetLength(file.Handle) is not 1 and long size ? size : 0; });

    [UnmanagedCallersOnly]
    private static int Lock(Opened* opened, int level) => With(opened, InputOutput, file => file.Lock(level));

    [UnmanagedCallersOnly]
    private static int Unlock(Opened* opened, int level) => With(opened, InputOutput, file => file.Unlock(level));

    [UnmanagedCallersOnly]
    private static int IsReserved(Opened* opened, int* isReserved) =>
        With(opened, InputOutput, file => { *isReserved = file.IsReserved ? 1 : 0; });

    [UnmanagedCallersOnly]
    private static int Control(Opened* opened, int operation, void* value) =>
        With(opened, NotFound, file => file.Control(operation, value));

    [UnmanagedCallersOnly]
    private static int Map(Opened* opened, int region, int size, int extends, nint* address)
    {
        *address = 0;
        return With(opened, CannotOpen, static file => file.Index.Open()) is not Ok and int error ? error
            : With(opened, FailedIndexGrowth, file => { *address = file.Index.Map(region, size, extends != 0); });
    }

    [UnmanagedCallersOnly]
    private static int LockSlots(Opened* opened, int first, int count, int flags) =>
        With(opened, InputOutput, file => file.Index.Lock(first, count, flags));

    [UnmanagedCallersOnly]
    private static int Unmap(Opened* opened, int deletes) => With(opened, Ok, file => file.Index.Close(deletes != 0));

    // SQLite reads a page that it cannot map.
    [UnmanagedCallersOnly]
    private static int Fetch(nint opened, long offset, int length, nint* address)
    {
        *address = 0;
        return Ok;
    }

    [UnmanagedCallersOnly]
    private static int GetSectorSize() => 4096;

    [UnmanagedCallersOnly]
    private static int GetCharacteristics() => PowersafeOverwrite | SubpageRead;

    [UnmanagedCallersOnly]
    private static int DoNothing() => Ok;

    /// <summary>A <c>sqlite3_file</c>, with its number in the run.</summary>
    [StructLayout(LayoutKind.Sequential)]
    internal readonly record struct Opened(nint Methods, int Number);
}
