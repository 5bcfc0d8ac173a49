using static System.FormattableString;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Shows a message of Protocol Buffers without its schema, by the numbers of its fields: <c>{1: "apple", 2: 3}</c>.</summary>
internal static class ProtobufText
{
    private const int DepthMax = 4;

    /// <summary>Returns null if the bytes are not a complete message.</summary>
    public static string? Of(ReadOnlySpan<byte> bytes, int depth = 0)
    {
        var fields = new List<string>();
        var reader = new ByteReader(bytes);
        while (reader.HasMore)
        {
            long tag = reader.Varint();
            string? value = (tag & 7) switch
            {
                0 => Invariant($"{reader.Varint()}"),
                1 when reader.Take(8) is { Length: 8 } fixed64 => Fixed(BitConverter.ToDouble(fixed64), BitConverter.ToInt64(fixed64)),
                2 => Delimited(reader.Take(reader.Varint()), depth),
                5 when reader.Take(4) is { Length: 4 } fixed32 => Fixed(BitConverter.ToSingle(fixed32), BitConverter.ToInt32(fixed32)),
                _ => null,
            };
            if (value is null || tag < 8 || reader.IsCut)
            {
                return null;
            }

            fields.Add(Invariant($"{tag >> 3}: {value}"));
        }

        return $"{{{string.Join(", ", fields)}}}";
    }

    /// <summary>The bits of a small integer make an implausibly small floating-point number.</summary>
    private static string Fixed(double real, long integer) =>
        Math.Abs(real) is > 1e-9 and < 1e15 ? Invariant($"{real:G7}") : Invariant($"{integer}");

    private static string Delimited(ReadOnlySpan<byte> bytes, int depth)
    {
        // A nested message can look like text that begins with a line break, which is the tag of its first field.
        string? text = MessageText.Printable(bytes);
        string? nested = text is null or ['\n', ..] && depth < DepthMax ? Of(bytes, depth + 1) : null;
        return nested ?? MessageText.Value(bytes, bytes.Length);
    }
}
