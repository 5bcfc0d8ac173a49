using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Reads and writes descriptors of any kind, and copies files.</summary>
internal static unsafe partial class FileTransferHandlers
{
    internal const int CopyBlockBytes = 64 * 1024;

    public static int Read(nint descriptor, byte* buffer, int count, ref bool real)
    {
        if (Caller.Process?.Descriptors.Socket(descriptor) is StreamSocket socket)
        {
            return SocketTransferHandlers.ReceiveBytes(socket, new Span<byte>(buffer, count), flags: 0, out int received)
                is var error and not 0 ? Errno.Fail(error)
                : received;
        }

        if (Caller.Process?.Descriptors.Watcher(descriptor) is { } watcher)
        {
            return WatcherHandlers.ReadChanges(watcher, new Span<byte>(buffer, count));
        }

        if (CallerFiles.Find(descriptor, ref real) is not { } file)
        {
            // Standard input is always at end of file.
            real = Caller.Process?.Descriptors.IsInput(descriptor) != true;
            return 0;
        }

        int read = ReadAt(file, buffer, count, file.Position);
        file.Position += Math.Max(0, read);
        return read;
    }

    public static int Write(nint descriptor, byte* buffer, int count, ref bool real)
    {
        if (Caller.Process?.Descriptors.Socket(descriptor) is StreamSocket socket)
        {
            return SocketTransferHandlers.SendBytes(socket, new ReadOnlySpan<byte>(buffer, count), flags: 0, out int sent)
                is var error and not 0 ? Errno.Fail(error)
                : sent;
        }

        if (Caller.Process?.Descriptors.Console(descriptor) is { } console)
        {
            Caller.Process.WaitDuring(SystemCallFault.OutputStall);
            console.Write(new ReadOnlySpan<byte>(buffer, count));
            return count;
        }

        if (CallerFiles.Find(descriptor, ref real) is not { } file)
        {
            return 0;
        }

        int written = WriteAt(file, buffer, count, file.Position);
        file.Position += Math.Max(0, written);
        return written;
    }

    /// <summary>Blocks even if the descriptor does not.</summary>
    public static int ReadFromNonblocking(nint descriptor, byte* buffer, int count, ref bool real)
    {
        int read;
        do
        {
            read = Read(descriptor, buffer, count, ref real);
        }
        while (read < 0 && WaitToRepeat(descriptor, PollEvents.In));

        return read;
    }

    /// <summary>Blocks even if the descriptor does not.</summary>
    public static int WriteToNonblocking(nint descriptor, byte* buffer, int count, ref bool real)
    {
        int written;
        do
        {
            written = Write(descriptor, buffer, count, ref real);
        }
        while (written < 0 && WaitToRepeat(descriptor, PollEvents.Out));

        return written;
    }

    // A read for each vector would block after the first one has taken all available bytes.
    public static long ReadV(nint descriptor, IOVector* vectors, int count, ref bool real)
    {
        long room = new Span<IOVector>(vectors, count).ToArray().Sum(static vector => (long)vector.Count);
        byte[] bytes = new byte[Math.Min(room, CopyBlockBytes)];
        fixed (byte* block = bytes)
        {
            int read = ReadFromNonblocking(descriptor, block, bytes.Length, ref real);
            for (int done = 0; done < read; vectors++)
            {
                int part = Math.Min(read - done, (int)vectors->Count);
                bytes.AsSpan(done, part).CopyTo(new Span<byte>(vectors->Base, part));
                done += part;
            }

            return read;
        }
    }

    public static long WriteV(nint descriptor, IOVector* vectors, int count, ref bool real)
    {
        List<byte> bytes = [];
        for (int i = 0; i < count && bytes.Count < CopyBlockBytes; i++)
        {
            bytes.AddRange(new ReadOnlySpan<byte>(vectors[i].Base, Math.Min((int)vectors[i].Count, CopyBlockBytes)));
        }

        fixed (byte* block = CollectionsMarshal.AsSpan(bytes))
        {
            return WriteToNonblocking(descriptor, block, bytes.Count, ref real);
        }
    }

    internal static nint Dup(nint descriptor, ref bool real)
    {
        if (Caller.Process is { } process && process.Descriptors.Console(descriptor) is { } console)
        {
            return process.Descriptors.Add(console);
        }

        // The real standard input is the channel to the simulator's parent.
        real = Caller.Process?.Descriptors.IsInput(descriptor) != true;
        return real ? 0 : Caller.Process!.Descriptors.Add(System.IO.Stream.Null);
    }

    /// <summary>The source may be a real file.</summary>
    public static int CopyFile(nint source, nint target, long length, ref bool real)
    {
        if (CallerFiles.Find(target, ref real) is not { } to)
        {
            return 0;
        }

        fixed (byte* block = new byte[CopyBlockBytes])
        {
            for (int read; (read = ReadAnyFile(source, block, CopyBlockBytes, to.Position)) != 0; to.Position += read)
            {
                if (read < 0 || WriteAt(to, block, read, to.Position) < 0)
                {
                    return -1;
                }
            }
        }

        if (Caller.Process!.Descriptors.File(source)?.Inode is { } from && to.Inode is { } copy)
        {
            (copy.WrittenAt, copy.AccessedAt, copy.Mode) = (from.WrittenAt, from.AccessedAt, from.Mode);
        }

        return 0;
    }

    public static int PRead(nint descriptor, byte* buffer, int count, long offset, ref bool real) =>
        CallerFiles.Find(descriptor, ref real) is { } file ? ReadAt(file, buffer, count, offset) : 0;

    public static int PWrite(nint descriptor, byte* buffer, int count, long offset, ref bool real) =>
        CallerFiles.Find(descriptor, ref real) is { } file ? WriteAt(file, buffer, count, offset) : 0;

    public static long PReadV(nint descriptor, IOVector* vectors, int count, long offset, ref bool real)
    {
        if (CallerFiles.Find(descriptor, ref real) is not { } file)
        {
            return 0;
        }

        long sum = 0;
        for (int i = 0; i < count; i++)
        {
            int read = ReadAt(file, vectors[i].Base, (int)vectors[i].Count, offset + sum);
            if (read < 0)
            {
                return sum > 0 ? sum : read;
            }

            sum += read;
        }

        return sum;
    }

    public static long PWriteV(nint descriptor, IOVector* vectors, int count, long offset, ref bool real)
    {
        if (CallerFiles.Find(descriptor, ref real) is not { } file)
        {
            return 0;
        }

        long sum = 0;
        for (int i = 0; i < count; i++)
        {
            int written = WriteAt(file, vectors[i].Base, (int)vectors[i].Count, offset + sum);
            if (written < 0)
            {
                return sum > 0 ? sum : written;
            }

            sum += written;
        }

        return sum;
    }

    internal static int ReadAnyFile(nint descriptor, byte* buffer, int count, long offset) =>
        Caller.Process!.Descriptors.File(descriptor) is { } file ? ReadAt(file, buffer, count, offset)
            : RealRead(descriptor, buffer, count, offset);

    private static bool WaitToRepeat(nint descriptor, PollEvents awaited) =>
        Caller.Error == ErrorNumber.TryAgain && Caller.Process!.Descriptors.Socket(descriptor) is { } socket
        && Caller.Threads.Wait(() => (socket.Poll & (awaited | PollEvents.Always)) != 0, Timeout.Infinite, "a pipe to be ready");

    private static int ReadAt(HostedFile open, byte* buffer, int count, long offset)
    {
        if (open.IsReadable && FileOverlay.CheckAlignment(open, writes: false, (long)buffer, count, offset) is var invalid and not 0)
        {
            return Errno.Fail(invalid);
        }

        byte[] bytes = new byte[count];
        int read = CallerFiles.Run(Caller.Process!.Files.Read(open, offset, bytes));
        bytes.AsSpan(0, Math.Max(0, read)).CopyTo(new Span<byte>(buffer, count));
        return read;
    }

    private static int WriteAt(HostedFile open, byte* buffer, int count, long offset)
    {
        if (open.IsWritable && FileOverlay.CheckAlignment(open, writes: true, (long)buffer, count, offset) is var invalid and not 0)
        {
            return Errno.Fail(invalid);
        }

        Caller.Process!.WritingFile?.Invoke();
        byte[] bytes = new ReadOnlySpan<byte>(buffer, count).ToArray();
        return CallerFiles.Run(Caller.Process.Files.Write(open, offset, bytes, mayBeShort: false));
    }

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_PRead")]
    private static partial int RealRead(nint descriptor, byte* buffer, int count, long offset);
}
