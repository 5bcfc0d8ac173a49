using System.Text;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Fills the memory that the caller of a system call provides.</summary>
internal static unsafe class CallBuffers
{
    public static void PutText(string text, byte* target, int room)
    {
        var bytes = new Span<byte>(target, room);
        bytes[Encoding.UTF8.GetBytes(text, bytes[..^1])] = 0;
    }

    public static void PutAddress(byte[] address, byte* target, int* length)
    {
        *length = target is null ? 0 : Math.Min(*length, address.Length);
        address.AsSpan(0, *length).CopyTo(new Span<byte>(target, *length));
    }

    public static long LengthOf(ReadOnlySpan<IOVector> parts)
    {
        long length = 0;
        foreach (IOVector part in parts)
        {
            length += (long)part.Count;
        }

        return length;
    }

    /// <summary>Copies as many bytes as fit, and returns their count.</summary>
    public static int Scatter(ReadOnlySpan<byte> bytes, ReadOnlySpan<IOVector> parts)
    {
        int done = 0;
        foreach (IOVector part in parts)
        {
            int count = Math.Min(bytes.Length - done, (int)part.Count);
            bytes.Slice(done, count).CopyTo(new Span<byte>(part.Base, count));
            done += count;
        }

        return done;
    }
}
