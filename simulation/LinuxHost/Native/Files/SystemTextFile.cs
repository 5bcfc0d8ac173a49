using System.Text;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>One of the <see cref="SystemFiles"/>, with the content that it had when it was opened.</summary>
internal sealed class SystemTextFile(string place, NodeStatus status, byte[] content) : PlainFile(place)
{
    public override NodeStatus Status => status;

    public static LowerNode NodeOf(string place, NodeStatus status, long length, Func<string> generate)
    {
        status = status with { Mode = NodeStatus.Regular | SystemFiles.ReadOnly, Length = length };
        return new LowerNode(status, Open: () => new SystemTextFile(place, status, Encoding.UTF8.GetBytes(generate())));
    }

    public override int Read(long offset, Span<byte> buffer)
    {
        ReadOnlySpan<byte> rest = content.AsSpan((int)Math.Min(offset, content.Length));
        int count = Math.Min(rest.Length, buffer.Length);
        rest[..count].CopyTo(buffer);
        return count;
    }
}
