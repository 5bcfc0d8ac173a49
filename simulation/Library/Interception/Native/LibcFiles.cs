// .NET cannot flush a folder, so stores open, flush and close folders and files with the functions of the system. They call them with a
// P/Invoke, or through an address that they have looked up, and often give the descriptor to a SafeFileHandle.

using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Libraries;
using SimGraph.Simulation.Interception.Files;
using SimGraph.Simulation.Interception.Threads;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The simulated functions of the C library for files, and their counterparts on Windows.</summary>
internal static unsafe class LibcFiles
{
    public const int BadAddress = 14;

    private const int OpenExisting = 3;

    // These flags have the same numbers on all processors, but only on Linux.
    private const int CommonFlags = OpenFlags.Create | OpenFlags.Exclusive | OpenFlags.Truncate | OpenFlags.Append | OpenFlags.DataSync;
    private const int FullSync = 0x10_0000;

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Returns null if the call is not simulated.</summary>
    public static NativeAnswer? Find(string function, object? first) => function switch
    {
        "open" or "open64" => static arguments => Open(arguments.Text(0), arguments.Int(1), arguments.Int(2)),
        "fsync" or "fdatasync" or "close" when Marshalling.NumberOf(first) < 0 => static _ => Fail(ErrorNumber.BadDescriptor),
        "fsync" or "fdatasync" when IsSimulated(first) => static arguments => Use(arguments.Int(0), closes: false),
        "close" when IsSimulated(first) => static arguments => Use(arguments.Int(0), closes: true),
        "flock" when IsSimulated(first) => static arguments => Lock(HandleOf(arguments.Int(0))!, arguments.Int(1)),
        _ => null,
    };

    public static NativeAnswer? FindOfWindows(string function, object? first) => function switch
    {
        "CreateFile" => static arguments => OpenOnWindows(arguments.Text(0), arguments),
        "CreateFileW" => static arguments => OpenOnWindows(Marshal.PtrToStringUni((nint)arguments[0]), arguments),
        "FlushFileBuffers" when IsSimulated(first) => static arguments => Use(arguments.Int(0), closes: false) + 1,
        "CloseHandle" when IsSimulated(first) => static arguments => Use(arguments.Int(0), closes: true) + 1,
        _ => null,
    };

    /// <summary>Returns the address of a simulated function; 0 if there is none.</summary>
    public static nint AddressOf(string function) => OperatingSystem.IsWindows() ? 0 : function switch
    {
        "open" or "open64" => (nint)(delegate* unmanaged<nint, int, int, int>)&OpenByAddress,
        "fsync" or "fdatasync" => (nint)(delegate* unmanaged<int, int>)&FlushByAddress,
        "close" => (nint)(delegate* unmanaged<int, int>)&CloseByAddress,
        _ => 0,
    };

    /// <summary>Sets errno, and returns -1.</summary>
    public static int Fail(int errno)
    {
        Marshal.SetLastPInvokeError(errno);
        Marshal.SetLastSystemError(errno);
        return -1;
    }

    /// <summary>Executes a function that was called through its address. No exception may leave it, so its thread ends later.</summary>
    public static long Guard(Func<long> call)
    {
        try
        {
            return PatchedRuntime.Current is null ? Fail(ErrorNumber.NotImplemented) : call();
        }
        catch (RunEndedException)
        {
            return Fail(ErrorNumber.InputOutput);
        }
    }

    private static bool IsSimulated(object? descriptor) => HandleOf(Marshalling.NumberOf(descriptor)) is not null;

    private static SafeFileHandle? HandleOf(nint descriptor) =>
        Run.HandleOf(descriptor) as SafeFileHandle ?? Run.Part<RealReaders>().HandleOf(descriptor);

    private static int OpenOnWindows(string? path, NativeArguments arguments) =>
        arguments.Int(4) == OpenExisting || Directory.Exists(path) ? Open(path, Directory.Exists(path) ? 0 : OpenFlags.ReadWrite, mode: 0)
            : throw Run.Refuse($"creates or changes the file {path} with a native function", "use the files of .NET");

    private static int Open(string? path, int flags, int mode)
    {
        const int DirectOnArm = 0x1_0000, FolderOnArm = 0x4000;
        (int direct, int folder) = RuntimeInformation.ProcessArchitecture == Architecture.X64 ? (OpenFlags.Direct, OpenFlags.Folder)
            : (DirectOnArm, FolderOnArm);
        int known = OpenFlags.AccessMode | (OperatingSystem.IsLinux() ? CommonFlags : 0);
        if (string.IsNullOrEmpty(path))
        {
            return Fail(path is null ? BadAddress : ErrorNumber.NoSuchFile);
        }

        // A file system may lack direct I/O, and a store then uses a FileStream.
        bool isFolder = Directory.Exists(path);
        return (flags & direct) != 0 ? Fail(ErrorNumber.InvalidArgument)
            : isFolder && (flags & OpenFlags.AccessMode) == 0 ? Number(() => FileDetours.OpenFolder(path))
            : !isFolder && (flags & folder) != 0 ? Fail(File.Exists(path) ? ErrorNumber.NotDirectory : ErrorNumber.NoSuchFile)
            : (flags & ~(known | FullSync | OpenFlags.CloseOnExecute)) != 0
                ? throw Run.Refuse($"opens the file {path} with the native flags 0x{flags:X}", "use the files of .NET")
            : Number(() => NativeFiles.Open(path, flags & known, mode));
    }

    private static int Number(Func<SafeFileHandle> open) => Try(() => (int)open().DangerousGetHandle());

    private static int Use(int descriptor, bool closes) => Try(() =>
    {
        SafeFileHandle handle = HandleOf(descriptor) ?? throw Run.Refuse("flushes or closes a descriptor that is no open file of this run");
        (closes ? static one => one.Dispose() : (Action<SafeFileHandle>)RandomAccess.FlushToDisk)(handle);
        return 0;
    });

    private static int Lock(SafeFileHandle handle, int operation)
    {
        const int WithoutWaiting = 4;
        OpenedFile open = FileDetours.Find(handle) ?? Run.Part<RealReaders>().Find(handle)!;
        FileLocks locks = open.Program.Shared.Locks;
        return Run.Waits.Wait(
            "the lock of a file", (operation & WithoutWaiting) != 0 ? TimeSpan.Zero : Timeout.InfiniteTimeSpan,
            () => locks.TryChange(open.Program, open.File, operation), () => locks.IsFree(open.Program, open.File, operation),
            isInterruptible: false) ? 0 : Fail(ErrorNumber.TryAgain);
    }

    private static int Try(Func<int> call)
    {
        try
        {
            return call();
        }
        catch (Exception failure) when (NativeFiles.ErrorOf(failure) is { } errno)
        {
            return Fail(errno);
        }
    }

    [UnmanagedCallersOnly]
    private static int OpenByAddress(nint path, int flags, int mode) => (int)Guard(() => Open(Marshal.PtrToStringUTF8(path), flags, mode));

    [UnmanagedCallersOnly]
    private static int FlushByAddress(int descriptor) => (int)Guard(() => Use(descriptor, closes: false));

    [UnmanagedCallersOnly]
    private static int CloseByAddress(int descriptor) => (int)Guard(() => Use(descriptor, closes: true));
}
