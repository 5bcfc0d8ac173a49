using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>An open <see cref="MemoryNode"/>.</summary>
internal sealed class MemoryFile(string place, MemoryNode node, MemoryFiles owner) : PlainFile(place)
{
    public MemoryNode Node => node;

    public override NodeStatus Status => node.Status;

    public override object Identity => node;

    /// <summary>Returns an errno, or 0.</summary>
    public int Resize(long length) => length < 0 ? ErrorNumber.InvalidArgument
        : length <= MemoryFiles.BytesMax && node.Memory.TryResize(length) ? 0 : ErrorNumber.NoSpace;

    public override int Read(long offset, Span<byte> buffer)
    {
        int count = (int)Math.Clamp(node.Memory.Length - offset, 0, buffer.Length);
        node.Memory.Slice(offset, count).CopyTo(buffer);
        return count;
    }

    public override int Write(long offset, ReadOnlySpan<byte> bytes)
    {
        if (offset + bytes.Length > node.Memory.Length && Resize(offset + bytes.Length) is var error and not 0)
        {
            return -error;
        }

        bytes.CopyTo(node.Memory.Slice(offset, bytes.Length));
        return bytes.Length;
    }

    public override ValueTask<int> CloseAsync()
    {
        owner.Release(node);
        return default;
    }
}
