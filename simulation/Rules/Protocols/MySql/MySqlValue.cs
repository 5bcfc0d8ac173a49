using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Rules.Protocols.MySql;

/// <summary>Shows parameters and the values of rows as literals.</summary>
internal static class MySqlValue
{
    /// <summary>The flag that is added to the number of a type.</summary>
    public const int Unsigned = 0x8000;

    private const int OldDecimal = 0, Tiny = 1, Short = 2, Long = 3, Float = 4, Double = 5, Null = 6, Timestamp = 7, LongLong = 8,
        Medium = 9, Date = 10, Time = 11, DateTime = 12, Year = 13, Decimal = 246;

    public static bool IsNull(ReadOnlySpan<byte> bitmap, int bit) => bit / 8 < bitmap.Length && ((bitmap[bit / 8] >> (bit % 8)) & 1) != 0;

    public static string ReadText(ref ByteReader reader, int type, bool isSecret)
    {
        bool isNull = reader.Rest is [MySqlPackets.Null, ..];
        ReadOnlySpan<byte> bytes = reader.Field();
        return MessageText.Printable(bytes) switch
        {
            _ when isNull => "NULL",
            null => $"({MessageText.Count(bytes.Length, "byte")})",
            var number when (type & ~Unsigned) is (>= OldDecimal and <= Double) or LongLong or Medium or Year or Decimal => number,
            var text => $"'{(isSecret ? Secrets.Mask : Quoted(text))}'",
        };
    }

    public static string ReadBinary(ref ByteReader reader, int type, bool isSecret) => (type & ~Unsigned) switch
    {
        Null => "NULL",
        Tiny => Integer(ref reader, 1, type),
        Short or Year => Integer(ref reader, 2, type),
        Long or Medium => Integer(ref reader, 4, type),
        LongLong => Integer(ref reader, 8, type),
        Float => Invariant($"{BitConverter.UInt32BitsToSingle((uint)reader.LittleEndian(4))}"),
        Double => Invariant($"{BitConverter.Int64BitsToDouble(reader.LittleEndian(8))}"),
        Timestamp or Date or DateTime => Moment(new ByteReader(reader.Field())),
        Time => Duration(new ByteReader(reader.Field())),
        _ => ReadText(ref reader, type, isSecret),
    };

    private static string Quoted(string text) => MessageText.Line(text, MessageText.ValueMax).Replace("'", "''", StringComparison.Ordinal);

    private static string Integer(ref ByteReader reader, int size, int type)
    {
        (long value, int unused) = (reader.LittleEndian(size), 64 - (8 * size));
        return (type & Unsigned) != 0 ? Invariant($"{unchecked((ulong)value)}") : Invariant($"{value << unused >> unused}");
    }

    private static string Moment(ByteReader parts) =>
        $"'{parts.LittleEndian(2):D4}-{parts.Number(1):D2}-{parts.Number(1):D2} {Clock(days: 0, ref parts)}'";

    private static string Duration(ByteReader parts) => $"'{(parts.Number(1) == 0 ? null : "-")}{Clock(parts.LittleEndian(4), ref parts)}'";

    private static string Clock(long days, ref ByteReader parts) =>
        $"{(days * 24) + parts.Number(1):D2}:{parts.Number(1):D2}:{parts.Number(1):D2}"
            + (parts.HasMore ? $".{parts.LittleEndian(4):D6}" : null);
}
