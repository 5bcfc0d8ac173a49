using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Maps files into processes. A process opens the simulator's real memory through /proc, maps it and closes it again.</summary>
internal static class MappingCalls
{
    private const int Shared = 1, Anonymous = 0x20, PageBytes = 4096;

    public static void Register(CallTable table)
    {
        table.Add("mmap", static call => Map(
            call, new Request(Start: call.A, Length: call.B, Protection: call.C, Flags: call.D, Offset: call.F), descriptor: (int)call.E));
        table.Add("mremap", static call =>
            call.Process.Addresses.Remap(call.Thread, start: call.A, oldLength: call.B, newLength: call.C, flags: (int)call.D));
        table.AddBlocking("msync", SynchronizeAsync);
        table.Add("mincore", static call => ReportResident(call.Thread, start: call.A, length: call.B, vector: call.C));
    }

    /// <summary>Makes a real <c>mmap</c> of a real file.</summary>
    public static long Map(SystemCall call, Request view, string path, bool isWritable)
    {
        long descriptor = call.Thread.Inject("open", call.Thread.Stage(path), isWritable ? OpenFlags.ReadWrite : 0);
        if (descriptor < 0)
        {
            return call.Program.Refuse(call, $"of a file that the process cannot open (errno {-descriptor})");
        }

        long address = call.Process.Addresses.Map(call.Thread, view, descriptor);
        call.Thread.Inject("close", descriptor);
        return address;
    }

    private static long Map(SystemCall call, Request view, int descriptor)
    {
        if (AddressSpace.ReplacesLibraries(view))
        {
            return call.Program.Refuse(call, "at the addresses of its libraries, as builds with ThreadSanitizer do");
        }

        if ((view.Flags & Anonymous) != 0 || call.Process.Descriptors.Get<OpenFile>(descriptor) is not { } open)
        {
            return call.Process.Addresses.Map(call.Thread, view, descriptor);
        }

        bool isShared = (view.Flags & Shared) != 0, writes = isShared && (view.Protection & SharedMemory.Writable) != 0;
        switch (open)
        {
            case SeekableFile file when !file.IsReadable || (writes && !file.IsWritable):
                return -ErrorNumber.AccessDenied;
            case RealFile file:
                long address = Map(call, view, file.RealPath, isWritable: false);
                RandomDevice.OnMapped(call.Thread.Tracee, file, address, view.Length, view.Protection, view.Offset);
                return address;
            case MemoryFile file:
                return Map(call, view, file.Node.Memory.Path, file.IsWritable);
            case DeviceFile { Place: MemoryDevices.Zero }:
                return call.Process.Addresses.Map(call.Thread, view with { Flags = view.Flags | Anonymous, Offset = 0 }, descriptor: -1);
            case HostedFile { Inode: not null } file:
                // Finding stores costs a comparison of the whole file, so a read-only shared view stays so: mprotect fails with EACCES.
                MappedFile mapped = NativeFiles.Of(call.Program).Views.Add(file);
                mapped.IsWritable |= writes;
                return Map(call, view, mapped.Memory.Path, writes);
            default:
                return -ErrorNumber.NoDevice;
        }
    }

    // The real call checks the arguments. Its answer would depend on the memory of the real machine.
    private static long ReportResident(NativeThread thread, long start, long length, long vector)
    {
        long result = thread.Substitute("mincore", start, length, vector);
        byte[] pages = new byte[result < 0 ? 0 : (length + PageBytes - 1) / PageBytes];
        Array.Fill(pages, (byte)1);
        thread.Write(vector, pages.AsSpan());
        return result;
    }

    // Without MS_SYNC, Linux flushes nothing.
    private static async ValueTask<long> SynchronizeAsync(SystemCall call)
    {
        const int Waits = 4;
        IReadOnlyList<MappedFile> files = NativeFiles.Of(call.Program).Views.All;
        if ((call.C & Waits) == 0 || call.A % PageBytes != 0 || files.Count == 0)
        {
            return SystemCall.Real;
        }

        long[] touched =
            [.. MemoryMaps.Of(call.Process).Where(one => one.End > call.A && one.Start < call.A + call.B).Select(one => one.Memory)];
        foreach (MappedFile mapped in files.Where(file => touched.Contains(file.Memory.RealNumber)).ToList())
        {
            if (call.Program.Machine.Disk.Image.Files().Find(file => file.Inode == mapped.Inode).Path is not { } place)
            {
                continue;
            }

            (OpenFile? file, int error) = await OpenCalls.OpenAsync(call.Program, place, flags: 0, mode: 0);
            long result = file is HostedFile open ? await StorageCalls.FlushAsync(call, open) : -error;
            await (file?.ReleaseAsync() ?? default);
            if (result < 0)
            {
                return result;
            }
        }

        return 0;
    }

    /// <summary>The arguments of <c>mmap</c> except for the descriptor.</summary>
    public readonly record struct Request(long Start, long Length, long Protection, long Flags, long Offset);
}
