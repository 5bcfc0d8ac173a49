using System.Runtime.InteropServices;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>The control messages of SCM_RIGHTS. Erlang starts every child process with them, and nginx connects its workers.</summary>
internal static class PassedFiles
{
    public const int ClosesOnExec = 0x4000_0000;

    private const int HeaderBytes = 16, SocketLevel = 1, Rights = 1, Credentials = 2;

    // SCM_MAX_FD, and the default of net.core.optmem_max.
    private const int FilesMax = 253, ControlBytesMax = 20_480;

    /// <summary>Finds the files that the control messages of a sender name. Returns an errno, or 0.</summary>
    public static int Read(NativeThread thread, long address, long length, out OpenFile[] files)
    {
        files = [];
        if ((ulong)length > ControlBytesMax)
        {
            return ErrorNumber.NoBufferSpace;
        }

        List<int> numbers = [];
        for (Span<byte> rest = thread.Read(address, (int)length); rest.Length >= HeaderBytes;)
        {
            (long bytes, int level, int type) = MemoryMarshal.Read<Header>(rest);
            if (bytes < HeaderBytes || bytes > rest.Length || (level, type) is (SocketLevel, not (Rights or Credentials)))
            {
                return ErrorNumber.InvalidArgument;
            }

            numbers.AddRange((level, type) is (SocketLevel, Rights) ? MemoryMarshal.Cast<byte, int>(rest[HeaderBytes..(int)bytes]) : []);
            rest = rest[Math.Min(Pad((int)bytes), rest.Length)..];
        }

        if (numbers.Count > FilesMax)
        {
            return ErrorNumber.InvalidArgument;
        }

        files = [.. numbers.Select(thread.Process.Descriptors.Get<OpenFile>).OfType<OpenFile>()];
        return files.Length == numbers.Count ? 0 : ErrorNumber.BadDescriptor;
    }

    /// <summary>Gives descriptors to the files that fit into a control message of <paramref name="room"/> bytes, and returns it.</summary>
    public static (byte[] Control, bool IsTruncated) Accept(DescriptorTable table, OpenFile[] files, long room, bool closesOnExec)
    {
        List<int> numbers = [];
        while (numbers.Count < Math.Min(files.Length, (room - HeaderBytes) / sizeof(int)) && !table.IsFull)
        {
            files[numbers.Count].References++;
            numbers.Add(table.Add(files[numbers.Count], closesOnExec));
        }

        int[] words = numbers.Count == 0 ? [] : [HeaderBytes + (numbers.Count * sizeof(int)), 0, SocketLevel, Rights, .. numbers];
        return (MemoryMarshal.AsBytes(words.AsSpan()).ToArray(), numbers.Count < files.Length);
    }

    /// <summary>Control messages are padded to whole words.</summary>
    public static int Pad(int bytes) => (bytes + sizeof(long) - 1) & -sizeof(long);

    private readonly record struct Header(long Bytes, int Level, int Type);
}
