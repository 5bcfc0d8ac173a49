// FileStream, File and RandomAccess are the same code on every system, down to these methods.

using Microsoft.Win32.SafeHandles;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Files.FileCalls;
using static SimGraph.Simulation.Interception.Files.FileDetours;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Reads, writes and flushes the files of a machine's disk.</summary>
internal static class TransferDetours
{
    private const string Access = "System.IO.RandomAccess";

    [Replaces(Streams, "FlushToDisk")]
    private static void Flush(SafeFileHandle handle) => Changed(handle).Run(static file => Overlay.Flush(file));

    [Replaces(Access, "SetFileLength")]
    private static void SetLength(SafeFileHandle handle, long length) => Changed(handle).Run(file => Overlay.Truncate(file, length));

    [Replaces(Access, "ReadAtOffset")]
    private static int Read(SafeFileHandle handle, Span<byte> target, long offset)
    {
        if (Find(handle) is not { } open)
        {
            using var real = new RealScope();
            if (offset >= 0)
            {
                return RandomAccess.Read(handle, target, offset);
            }
        }
        else
        {
            byte[] bytes = new byte[open.Fitting(offset, target.Length)];
            int count = (int)open.Run(_ => open.Read(offset, bytes));
            bytes.AsSpan(0, count).CopyTo(target);
            return count;
        }

        throw InterceptedRun.Current.Refuse("reads from a real pipe or device");
    }

    [Replaces(Access, "WriteAtOffset")]
    private static void Write(SafeFileHandle handle, ReadOnlySpan<byte> bytes, ref long offset)
    {
        (OpenedFile open, byte[] copy, long start) = (Changed(handle), bytes.ToArray(), offset);
        open.Run(_ => open.Write(start, copy));
        offset += copy.Length;
    }

    [Replaces(Access, "ReadScatterAtOffset")]
    private static long Read(SafeFileHandle handle, IReadOnlyList<Memory<byte>> parts, long offset) =>
        parts.Aggregate(0L, (count, part) => count + Read(handle, part.Span, offset + count));

    [Replaces(Access, "WriteGatherAtOffset")]
    private static void Write(SafeFileHandle handle, IReadOnlyList<ReadOnlyMemory<byte>> parts, long offset) =>
        Write(handle, Join(parts), ref offset);

    [Replaces(Access, "ReadAtOffsetAsync")]
    private static ValueTask<int> ReadAsync(
        SafeFileHandle handle, Memory<byte> target, long offset, CancellationToken token, object? stream) =>
        Find(handle) is { } open ? TransferAsync(open, () => open.Read(offset, target), target.Length, stream, token)
            : new(Moved(stream, target.Length, Read(handle, target.Span, offset)));

    [Replaces(Access, "WriteAtOffsetAsync")]
    private static async ValueTask WriteAsync(
        SafeFileHandle handle, ReadOnlyMemory<byte> bytes, long offset, CancellationToken token, object? stream)
    {
        OpenedFile open = Changed(handle);
        await TransferAsync(open, () => open.Write(offset, bytes), bytes.Length, stream, token);
    }

    [Replaces(Access, "ReadScatterAtOffsetAsync")]
    private static async ValueTask<long> ReadAsync(
        SafeFileHandle handle, IReadOnlyList<Memory<byte>> parts, long offset, CancellationToken token)
    {
        long count = 0;
        foreach (Memory<byte> part in parts)
        {
            count += await ReadAsync(handle, part, offset + count, token, stream: null);
        }

        return count;
    }

    [Replaces(Access, "WriteGatherAtOffsetAsync")]
    private static ValueTask WriteAsync(
        SafeFileHandle handle, IReadOnlyList<ReadOnlyMemory<byte>> parts, long offset, CancellationToken token) =>
        WriteAsync(handle, Join(parts), offset, token, stream: null);

    private static byte[] Join(IReadOnlyList<ReadOnlyMemory<byte>> parts) => [.. parts.SelectMany(static part => part.ToArray())];

    private static async ValueTask<int> TransferAsync(
        OpenedFile open, Func<FileOperation> begin, int length, object? stream, CancellationToken token)
    {
        long count = 0;
        try
        {
            token.ThrowIfCancellationRequested();
            Check(open.Mapping?.Store() ?? 0, open.Path);
            count = await StartAsync(begin());
            open.Mapping?.Load();
            return count >= 0 ? (int)count : throw ExceptionOf((int)-count, open.Path);
        }
        finally
        {
            Moved(stream, length, (int)Math.Max(0, count));
        }
    }

    // A stream has already moved its position by the full length.
    private static int Moved(object? stream, int length, int count)
    {
        if (stream is not null && count != length)
        {
            RuntimeMembers.Method(stream.GetType(), "OnIncompleteOperation").Invoke(stream, [length, count]);
        }

        return count;
    }
}
