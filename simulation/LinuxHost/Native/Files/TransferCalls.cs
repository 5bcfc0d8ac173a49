// For a native program, reading or opening a file takes no time unless a fault can affect the call. A write that fails after it has
// extended the file returns a short count, and the next one returns the error.

using System.Buffers;
using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls that read, write and seek.</summary>
internal static class TransferCalls
{
    // A larger transfer is short, as it is on Linux above 2 GiB.
    private const int BytesMax = 256 << 20;
    private const int PageBytes = 4096, CopiedBlockBytes = 64 << 10;

    public static void Register(CallTable table)
    {
        foreach (bool writes in (bool[])[false, true])
        {
            string verb = writes ? "write" : "read";
            table.AddBlocking<SeekableFile>(verb, (call, file) => TransferAsync(call, file, writes, BufferOf(call), offset: null));
            table.AddBlocking<SeekableFile>($"p{verb}64", (call, file) => TransferAsync(call, file, writes, BufferOf(call), call.D));
            table.AddBlocking<SeekableFile>($"{verb}v", (call, file) => TransferAsync(call, file, writes, VectorsOf(call), offset: null));
            table.AddBlocking<SeekableFile>($"p{verb}v", (call, file) => TransferAsync(call, file, writes, VectorsOf(call), call.D));
            table.AddBlocking<SeekableFile>($"p{verb}v2", (call, file) => (int)call.F != 0 ? new(-ErrorNumber.NotSupported)
                : TransferAsync(call, file, writes, VectorsOf(call), call.D == -1 ? null : call.D));
        }

        table.AddBlocking<OpenFile>("sendfile", static (call, target) =>
            SendFileAsync(call, target, NativeFiles.Of(call, call.B), offsetAt: call.C, count: call.D));
        table.Add<SeekableFile>("lseek", Seek);
        table.Add("lseek pread64 pwrite64 preadv pwritev preadv2 pwritev2", static call =>
            call.Process.Descriptors.Get<OpenFile>((int)call.A) is null ? -ErrorNumber.BadDescriptor : -ErrorNumber.NotSeekable);
    }

    private static Buffers BufferOf(SystemCall call) => new(call.Thread, call.B, call.C);

    private static Buffers VectorsOf(SystemCall call) => Buffers.OfVectors(call.Thread, call.B, (int)call.C);

    private static async ValueTask<long> TransferAsync(SystemCall call, SeekableFile file, bool writes, Buffers memory, long? offset)
    {
        long start = writes && file is MemoryFile { Appends: true } ? file.Length : offset ?? file.Position;
        int error = offset < 0 ? ErrorNumber.InvalidArgument
            : !(writes ? file.IsWritable : file.IsReadable) ? ErrorNumber.BadDescriptor
            : !memory.IsValid ? ErrorNumber.InvalidArgument
            : FileOverlay.CheckAlignment(file, writes, memory.Bits, memory.Length, start);
        if (error != 0)
        {
            return -error;
        }

        long limit = writes || file is not (HostedFile or RealFile) ? BytesMax : Math.Clamp(file.Length - start, PageBytes, BytesMax);
        int count = (int)Math.Min(memory.Length, limit);
        if (start > (writes && file is not DeviceFile ? SparseBytes.LengthMax : long.MaxValue) - count)
        {
            return writes ? -ErrorNumber.FileTooLarge : -ErrorNumber.InvalidArgument;
        }

        byte[] buffer = writes ? memory.Gather(0, count) : ArrayPool<byte>.Shared.Rent(count);

        // Processes that share a position may transfer at the same time, so each reserves its range before it waits.
        bool moves = offset is null && file is not DeviceFile;
        file.Position += moves ? count : 0;
        long result = count == 0 ? 0
            : file is HostedFile open ? await OnDiskAsync(call, open, writes, start, buffer.AsMemory(0, count))
            : writes ? ((PlainFile)file).Write(start, buffer.AsSpan(0, count))
            : ((PlainFile)file).Read(start, buffer.AsSpan(0, count));
        int done = (int)Math.Max(result, 0);
        if (moves)
        {
            file.Position = writes && file.Appends && done > 0 ? file.Length : Math.Max(0, file.Position - (count - done));
        }

        if (!writes)
        {
            memory.Scatter(buffer.AsSpan(0, done));
            ArrayPool<byte>.Shared.Return(buffer);
        }

        return result;
    }

    private static async ValueTask<long> SendFileAsync(SystemCall call, OpenFile target, Target source, long offsetAt, long count)
    {
        if (source.Error != 0 || source.File is SeekableFile { IsReadable: false } || target is SeekableFile { IsWritable: false })
        {
            return -ErrorNumber.BadDescriptor;
        }

        if (source.File is not SeekableFile file || file is HostedFile { Inode: null } || target is SeekableFile { Appends: true }
            || count < 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        long start = offsetAt == 0 ? file.Position : call.Thread.Read<long>(offsetAt);
        long sent = await CopyAsync(call, target, file, start, Math.Min(count, BytesMax));
        file.Position += offsetAt == 0 ? Math.Max(sent, 0) : 0;
        call.Thread.WriteOptional(offsetAt, start + Math.Max(sent, 0));
        return sent;
    }

    // Ordinary reads and writes, so that they have the same faults.
    private static async ValueTask<long> CopyAsync(SystemCall call, OpenFile target, SeekableFile source, long start, long count)
    {
        byte[] block = new byte[Math.Min(count, CopiedBlockBytes)];
        long done = 0, result;
        do
        {
            var room = new Buffers(block, (int)Math.Min(block.Length, count - done));
            if ((result = await TransferAsync(call, source, writes: false, room, start + done)) > 0)
            {
                var bytes = new Buffers(block, (int)result);
                result = target is SeekableFile file ? await TransferAsync(call, file, writes: true, bytes, offset: null)
                    : await DescriptorCalls.WriteAsync(call, bytes);
                done += Math.Max(result, 0);
            }
        }
        while (result == block.Length && done < count && call.Thread.IsAlive);

        return done > 0 ? done : result;
    }

    private static ValueTask<long> OnDiskAsync(SystemCall call, HostedFile file, bool writes, long offset, Memory<byte> bytes)
    {
        FileOverlay files = call.Program.Files;
        FileViews views = NativeFiles.Of(call.Program).Views;
        return !writes ? views.RunAsync(file, () => files.Read(file, offset, bytes))
            : views.RunAsync(
                file,
                () => files.Write(file, offset, bytes, mayBeShort: true),
                file.Appends ? (file.Length, long.MaxValue) : (offset, offset + bytes.Length));
    }

    // A file system may report a whole file as data.
    private static long Seek(SystemCall call, SeekableFile file)
    {
        const int FromStart = 0, FromHere = 1, FromEnd = 2, NextData = 3, NextHole = 4;
        long length = file.Length;
        long position = (int)call.C switch
        {
            FromStart or NextData => call.B,
            FromHere => file.Position + call.B,
            FromEnd => length + call.B,
            NextHole => length,
            _ => -1,
        };
        return file is DeviceFile ? 0
            : (int)call.C is NextData or NextHole && (ulong)call.B >= (ulong)length ? -ErrorNumber.NoSuchAddress
            : position < 0 ? -ErrorNumber.InvalidArgument
            : file.Position = position;
    }
}
