using System.Buffers.Binary;
using System.Text;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>The messages of PostgreSQL after the startup: a type, a length and a body.</summary>
internal static class PostgresFrames
{
    public const int HeaderBytes = 5;

    /// <summary>Returns the complete messages.</summary>
    public static List<(char Type, int Start, int End)> In(ReadOnlySpan<byte> bytes)
    {
        List<(char, int, int)> frames = [];
        for (int start = 0; bytes.Length - start >= HeaderBytes;)
        {
            int length = BinaryPrimitives.ReadInt32BigEndian(bytes[(start + 1)..]);
            if (length < sizeof(int) || length >= bytes.Length - start)
            {
                break;
            }

            frames.Add(((char)bytes[start], start, start + 1 + length));
            start += 1 + length;
        }

        return frames;
    }

    public static byte[] Create(char type, string body)
    {
        byte[] frame = [(byte)type, 0, 0, 0, 0, .. Encoding.UTF8.GetBytes(body)];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), frame.Length - 1);
        return frame;
    }
}
