using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;
using static SimGraph.HostedPrograms.Oracle.Libc;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>A program's own calls of the C library.</summary>
internal static class NativeCases
{
    private const int SizeField = 6;

    public static void HandlesAndStructuresAreMarshalled(string folder)
    {
        using SafeFileHandle missing = OpenHandle(Path.Join(folder, "missing"), Opening.None);
        Console.WriteLine($"missing: {missing.IsInvalid}, errno {Marshal.GetLastPInvokeError()}");
        using SafeFileHandle parent = OpenHandle(folder, Opening.None);
        using SafeFileHandle file = OpenAt(parent, "größe", Opening.ReadWrite | Opening.Create, 0x1A4);
        Print("pwrite", WriteRecord(file, new Record { IsUsed = true, Name = "abcdef" }, 8, 2));
        Print("pread", ReadRecord(file, out Record record, 8, 2));
        Print("UTF-16", WriteUtf16(new HandleRef(file, file.DangerousGetHandle()), "z", new CULong(2)).Value);
        Console.WriteLine($"{record.IsUsed} {record.Name}, flushes fail: {FailsToFlush(file)} {FailsToFlush(parent)}");
        RandomAccess.Write(file, "!"u8, 10);
        Console.WriteLine(Convert.ToHexString(File.ReadAllBytes(Path.Join(folder, "größe"))));
    }

    public static void DescriptorsReadAndWrite(string folder)
    {
        string path = Path.Join(folder, "file");
        int file = Open(path, Opening.ReadWrite | Opening.Create | Opening.DataSync);
        byte[] buffer = new byte[8];
        long[] status = new long[18];
        Print("write", Write(file, "hello", 5));
        Print("lseek", Seek(file, -4, SeekOrigin.End));
        Print("read", Read(file, buffer, buffer.Length));
        Print("ftruncate", Truncate(file, 3));
        Print("negative length", Truncate(file, -1));
        Print("posix_fallocate", Allocate(file, 0, 6));
        Print("empty range", Allocate(file, 0, 0));
        Print("posix_fadvise", Advise(file, 0, 0, 4));
        Print("fdatasync", FlushData(file));
        Print("access mode", Control(file, 3) & 3);
        Print("F_FULLFSYNC", Control(file, 51));
        Print("fstat", Describe(file, status));
        Print("close", Close(file));
        Console.WriteLine($"{Convert.ToHexString(buffer)}, size {status[SizeField]}, {Convert.ToHexString(File.ReadAllBytes(path))}");
        Print("never opened", FlushData(99_000));
    }

    public static async Task FlagsOfOpenApply(string folder)
    {
        string path = Path.Join(folder, "file");
        await File.WriteAllTextAsync(path, "old");
        Print("exclusive", Open(path, Opening.Write | Opening.Create | Opening.Exclusive));
        Print("folder for writing", Open(folder, Opening.Write));
        Print("null path", Open(null, Opening.None));
        Print("empty path", Open(string.Empty, Opening.None));
        int reader = Open(path, Opening.None);
        int[] writers = [Open(path, Opening.Write | Opening.Append | Opening.Truncate), Open(path, Opening.Write | Opening.Append)];
        Print("write to a reader", Write(reader, "x", 1));
        Print("read from a writer", Read(writers[0], new byte[1], 1));
        await Task.WhenAll(Enumerable.Range(0, 6).Select(i => Task.Run(() => Write(writers[i % 2], "ab", 2))));
        Console.WriteLine(await File.ReadAllTextAsync(path));

        const int Exclusive = 2, WithoutWaiting = 4;
        Print("flock", Lock(writers[0], Exclusive));
        Print("taken lock", Lock(reader, Exclusive | WithoutWaiting));
        Task<int> waiting = Task.Run(() => Lock(reader, Exclusive));
        Print("close", Close(writers[0]) + Close(writers[1]));
        Print("awaited lock", await waiting);
        Print("close", Close(reader));
    }

    public static void FlagsOfTheProcessorApply(string folder)
    {
        const int GetFlags = 3;
        bool isArm64 = RuntimeInformation.ProcessArchitecture == Architecture.Arm64;
        var onlyFolder = (Opening)(isArm64 ? 0x4000 : 0x1_0000);
        var noFollow = (Opening)(isArm64 ? 0x8000 : 0x2_0000);
        string path = Path.Join(folder, "file");
        File.WriteAllText(path, "text");
        File.CreateSymbolicLink($"{path}.link", path);
        Print("file as a folder", Open(path, onlyFolder));
        Print("link", Open($"{path}.link", noFollow));
        int file = Open(path, noFollow);
        Console.WriteLine($"keeps O_NOFOLLOW: {((Opening)Control(file, GetFlags)).HasFlag(noFollow)}");
        Print("close", Close(file));
    }

    public static void NamesChange(string folder)
    {
        string inner = Path.Join(folder, "inner");
        long[] status = new long[18];
        Print("no parent", MakeFolder(Path.Join(inner, "deeper"), 0x1FF));
        Print("mkdir", MakeFolder(inner, 0x1FF));
        Print("again", MakeFolder(inner, 0x1FF));
        File.WriteAllText(Path.Join(inner, "a"), "four");
        Print("rename", Rename(Path.Join(inner, "a"), Path.Join(inner, "b")));
        Print("old name", Access(Path.Join(inner, "a"), 0));
        Print("statvfs", DescribeDisk(inner, status));
        Console.WriteLine($"has free blocks: {status[4] > 0 && status[4] <= status[2]}");
        Print("truncate", Truncate(Path.Join(inner, "b"), 3));
        Print("stat", Describe(Path.Join(inner, "b"), status) + status[SizeField]);
        Console.WriteLine($"realpath: {Path.GetFileName(Resolve(Path.Join(inner, "..", "inner", "b"), 0))}");
        Console.WriteLine($"missing: {Resolve(Path.Join(inner, "a"), 0) is null}, errno {Marshal.GetLastPInvokeError()}");
        Print("full folder", RemoveFolder(inner));
        Print("unlink a folder", Unlink(inner));
        Print("unlink", Unlink(Path.Join(inner, "b")));
        Print("again", Unlink(Path.Join(inner, "b")));
        Print("rmdir", RemoveFolder(inner));
    }

    public static void InstalledFilesAreReadable()
    {
        int file = Open("/bin/sh", Opening.None);
        Print("read", Read(file, new byte[2], 2));
        Print("write", Write(file, "x", 1));
        Print("close", Close(file));
    }

    public static unsafe void MemoryIsMapped(string folder)
    {
        const int ReadWrite = 3, Shared = 1, PrivateAnonymous = 0x22, Discard = 4, Synchronously = 4;
        byte* memory = Map(0, 4096, ReadWrite, PrivateAnonymous, -1, 0);
        *memory = 1;
        Console.WriteLine($"madvise: {AdviseMemory(memory, 4096, Discard)}, then {*memory}, munmap {Unmap(memory, 4096)}");

        string path = Path.Join(folder, "file");
        File.WriteAllText(path, "cat");
        int file = Open(path, Opening.ReadWrite);
        byte* view = Map(0, 3, ReadWrite, Shared, file, 0);
        *view = (byte)'b';
        Console.WriteLine($"{FlushView(view, 3, Synchronously)} {Unmap(view, 3)} {Close(file)} {File.ReadAllText(path)}");
    }

    public static void TheProcessAgreesWithTheFramework()
    {
        var name = new StringBuilder(256);
        byte[] names = new byte[6 * 65];
        Console.WriteLine($"gethostname: {GetHostName(name, name.Capacity)} {name.ToString() == Dns.GetHostName()}");
        Print("uname", DescribeSystem(names));
        string[] fields = Encoding.UTF8.GetString(names).Split('\0', StringSplitOptions.RemoveEmptyEntries);
        Console.WriteLine($"{fields[0]} {fields[1] == Dns.GetHostName()}, getpid: {GetProcess() == Environment.ProcessId}");
        Console.WriteLine($"page size: {ReadConfiguration(30) == Environment.SystemPageSize}");
        Console.WriteLine($"processors: {ReadConfiguration(84) >= Environment.ProcessorCount}");
        bool isStored = ReadSeconds(out long seconds) == seconds;
        Console.WriteLine($"time: {isStored} {DateTimeOffset.UtcNow.ToUnixTimeSeconds() - seconds is >= 0 and < 3600}");

        int other = 0;
        var thread = new Thread(() => other = GetThread());
        thread.Start();
        thread.Join();
        Console.WriteLine($"gettid: {other > 0 && other != GetThread()}");
    }

    public static void PureFunctionsRun() => Console.WriteLine($"{Marshal.PtrToStringUTF8(DescribeError(2))}, {Power(2, 10)}");

    public static void MissingCodeThrows()
    {
        Outcome.Print("library", CallMissingLibrary);
        Outcome.Print("function", static () => CallMissingFunction(0));
    }
}
