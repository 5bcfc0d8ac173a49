using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>A character device of /dev. The random bytes come from the seed.</summary>
internal sealed class DeviceFile(string place, NativeProgram program) : PlainFile(place)
{
    public const string Null = "dev/null", Zero = "dev/zero", Full = "dev/full";

    public static IReadOnlyList<string> Places { get; } = [Null, Zero, Full, "dev/random", "dev/urandom"];

    public override NodeStatus Status => StatusOf(Place);

    public static NodeStatus StatusOf(string place)
    {
        const int Permissions = 0b110_110_110, MemoryDevices = 0x100;
        int minor = place switch { Null => 3, Zero => 5, Full => 7, "dev/random" => 8, _ => 9 };
        NodeStatus status = FileOverlay.StatusOf(node: null, place);
        return status with { Mode = NodeStatus.Device | Permissions, DeviceNumber = MemoryDevices | minor };
    }

    public override int Read(long offset, Span<byte> buffer)
    {
        if (Place is Null or Zero or Full)
        {
            buffer.Clear();
            return Place == Null ? 0 : buffer.Length;
        }

        program.Random.NextBytes(buffer);
        return buffer.Length;
    }

    public override int Write(long offset, ReadOnlySpan<byte> bytes) => Place == Full ? -ErrorNumber.NoSpace : bytes.Length;
}
