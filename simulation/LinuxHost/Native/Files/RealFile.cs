using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>A real file that the simulator reads for the program. It holds no real descriptor, so a crash leaves nothing to free.</summary>
internal sealed class RealFile(string place, string path, NodeStatus status) : PlainFile(place)
{
    public override NodeStatus Status => status;

    public string RealPath => path;

    public override int Read(long offset, Span<byte> buffer)
    {
        using SafeFileHandle handle = RealFiles.OpenForReading(RealPath);
        return handle.IsInvalid ? -ErrorNumber.InputOutput : RandomAccess.Read(handle, buffer, offset);
    }
}
