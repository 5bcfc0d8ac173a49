using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>A character device of /dev. The random bytes come from the seed.</summary>
internal sealed class DeviceFile(string place, NativeProgram program) : PlainFile(place)
{
    public override NodeStatus Status => MemoryDevices.StatusOf(Place);

    public override int Read(long offset, Span<byte> buffer) => MemoryDevices.Read(Place, buffer, bytes => program.Random.NextBytes(bytes));

    public override int Write(long offset, ReadOnlySpan<byte> bytes) => MemoryDevices.Write(Place, bytes.Length);
}
