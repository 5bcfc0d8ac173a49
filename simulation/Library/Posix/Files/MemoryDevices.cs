namespace SimGraph.Posix.Files;

/// <summary>What the character devices of /dev do.</summary>
internal static class MemoryDevices
{
    public const string Null = "dev/null", Zero = "dev/zero", Full = "dev/full";

    public static IReadOnlyList<string> Places { get; } = [Null, Zero, Full, "dev/random", "dev/urandom"];

    public static NodeStatus StatusOf(string place)
    {
        const int Permissions = 0b110_110_110, Major = 0x100;
        int minor = place switch { Null => 3, Zero => 5, Full => 7, "dev/random" => 8, _ => 9 };
        NodeStatus status = FileOverlay.StatusOf(node: null, place);
        return status with { Mode = NodeStatus.Device | Permissions, DeviceNumber = Major | minor };
    }

    /// <summary>Returns the count. The last argument fills a buffer with bytes that come from the seed.</summary>
    public static int Read(string place, Span<byte> buffer, Action<Span<byte>> draw)
    {
        if (place is Null or Zero or Full)
        {
            buffer.Clear();
            return place == Null ? 0 : buffer.Length;
        }

        draw(buffer);
        return buffer.Length;
    }

    /// <summary>Returns the count, or a negated errno.</summary>
    public static int Write(string place, int count) => place == Full ? -ErrorNumber.NoSpace : count;
}
