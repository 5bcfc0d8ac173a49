using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

// The declarations vary on purpose, and most leave the marshalling to the runtime, as many packages do.
#pragma warning disable SYSLIB1054, CA1838, CA2101

namespace SimGraph.HostedPrograms.Oracle;

internal static unsafe partial class Libc
{
    [Flags]
    public enum Opening
    {
        None = 0,
        Write = 1,
        ReadWrite = 2,
        Create = 0x40,
        Exclusive = 0x80,
        Truncate = 0x200,
        Append = 0x400,
        DataSync = 0x1000,
    }

    /// <summary>Prints a result, with the errno if it reports a failure.</summary>
    public static void Print(string what, long result) =>
        Console.WriteLine(result < 0 ? $"{what}: {result}, errno {Marshal.GetLastPInvokeError()}" : $"{what}: {result}");

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    public static extern SafeFileHandle OpenHandle(string path, Opening flags);

    [DllImport("libc.so.6", EntryPoint = "open64", SetLastError = true)]
    public static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string? path, Opening flags, ushort mode = 0x1A4);

    [LibraryImport("c", EntryPoint = "openat", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial SafeFileHandle OpenAt(SafeFileHandle folder, string path, Opening flags, int mode);

    [DllImport("libc", EntryPoint = "close", SetLastError = true)]
    public static extern int Close(nint descriptor);

    [DllImport("libc", EntryPoint = "read", SetLastError = true)]
    public static extern int Read(int descriptor, [Out, MarshalAs(UnmanagedType.LPArray, SizeParamIndex = 2)] byte[] buffer, int count);

    [DllImport("libc", EntryPoint = "write", SetLastError = true)]
    public static extern nint Write(int descriptor, string text, nuint count);

    [DllImport("libc", EntryPoint = "write", SetLastError = true, CharSet = CharSet.Unicode)]
    public static extern CLong WriteUtf16(HandleRef descriptor, string text, CULong count);

    [DllImport("libc", EntryPoint = "pwrite", SetLastError = true)]
    public static extern long WriteRecord(SafeHandle file, in Record record, long count, long offset);

    [DllImport("libc", EntryPoint = "pread", SetLastError = true)]
    public static extern long ReadRecord(SafeHandle file, out Record record, long count, long offset);

    [DllImport("libc", EntryPoint = "lseek", SetLastError = true)]
    public static extern long Seek(int descriptor, long offset, SeekOrigin origin);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    public static extern bool FailsToFlush(SafeFileHandle file);

    [DllImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    public static extern int FlushData(int descriptor);

    [DllImport("libc", EntryPoint = "ftruncate", SetLastError = true)]
    public static extern int Truncate(int descriptor, long length);

    [DllImport("libc", EntryPoint = "truncate", SetLastError = true)]
    public static extern int Truncate(string path, long length);

    [DllImport("libc", EntryPoint = "statvfs", SetLastError = true)]
    public static extern int DescribeDisk(string path, [Out] long[] status);

    [DllImport("libc", EntryPoint = "posix_fallocate")]
    public static extern int Allocate(int descriptor, long offset, long length);

    [DllImport("libc", EntryPoint = "posix_fadvise")]
    public static extern int Advise(int descriptor, long offset, long length, int advice);

    [LibraryImport("libc", EntryPoint = "flock", SetLastError = true)]
    public static partial int Lock(int descriptor, int operation);

    [DllImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    public static extern int Control(int descriptor, int command);

    [DllImport("libc", EntryPoint = "fstat", SetLastError = true)]
    public static extern int Describe(int descriptor, [Out] long[] status);

    [DllImport("libc", EntryPoint = "stat", SetLastError = true)]
    public static extern int Describe(string path, [Out] long[] status);

    [DllImport("libc", EntryPoint = "rename", SetLastError = true)]
    public static extern int Rename(string source, string target);

    [DllImport("libc", EntryPoint = "unlink", SetLastError = true)]
    public static extern int Unlink(string path);

    [DllImport("libc", EntryPoint = "mkdir", SetLastError = true)]
    public static extern int MakeFolder(string path, uint mode);

    [DllImport("libc", EntryPoint = "rmdir", SetLastError = true)]
    public static extern int RemoveFolder(string path);

    [DllImport("libc", EntryPoint = "access", SetLastError = true)]
    public static extern int Access(string path, int mode);

    [DllImport("libc", EntryPoint = "realpath", SetLastError = true)]
    public static extern string? Resolve(string path, nint buffer);

    [DllImport("libc", EntryPoint = "mmap", SetLastError = true)]
    public static extern byte* Map(nint address, nuint length, int protection, int flags, int descriptor, long offset);

    [DllImport("libc", EntryPoint = "madvise", SetLastError = true)]
    public static extern int AdviseMemory(byte* address, nuint length, int advice);

    [DllImport("libc", EntryPoint = "msync", SetLastError = true)]
    public static extern int FlushView(byte* address, nuint length, int flags);

    [DllImport("libc", EntryPoint = "munmap", SetLastError = true)]
    public static extern int Unmap(byte* address, nuint length);

    [DllImport("libc", EntryPoint = "gethostname")]
    public static extern int GetHostName(StringBuilder name, int length);

    [DllImport("libc", EntryPoint = "uname")]
    public static extern int DescribeSystem([Out] byte[] names);

    [DllImport("libc", EntryPoint = "getpid")]
    public static extern int GetProcess();

    [DllImport("libc", EntryPoint = "gettid")]
    public static extern int GetThread();

    [DllImport("libc", EntryPoint = "sysconf")]
    public static extern long ReadConfiguration(int name);

    [DllImport("libc", EntryPoint = "time")]
    public static extern long ReadSeconds(out long seconds);

    [DllImport("libc", EntryPoint = "strerror")]
    public static extern nint DescribeError(int error);

    [DllImport("libm.so.6", EntryPoint = "pow")]
    public static extern double Power(double number, double exponent);

    [DllImport("kernel32.dll", EntryPoint = "GetCurrentThreadId")]
    public static extern int CallMissingLibrary();

    [DllImport("libc", EntryPoint = "clock_gettime_nsec_np")]
    public static extern long CallMissingFunction(int clock);

    /// <summary>The runtime must convert this structure, because its managed layout differs.</summary>
    [StructLayout(LayoutKind.Sequential)]
    public struct Record
    {
        public bool IsUsed;

        [MarshalAs(UnmanagedType.ByValTStr, SizeConst = 4)]
        public string Name;
    }
}
