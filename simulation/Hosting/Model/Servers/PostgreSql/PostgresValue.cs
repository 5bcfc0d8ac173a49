using System.Globalization;
using System.Text;
using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Formats a parameter or a column of PostgreSQL like a literal of SQL.</summary>
internal static class PostgresValue
{
    private const long MicrosecondsMax = 100_000_000_000_000_000;
    private const long MicrosecondsMin = -60_000_000_000_000_000;
    private static readonly DateTimeOffset Epoch = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The numbers of the types in the catalog pg_type.</summary>
    private enum Oid : long
    {
        Unknown = 0,
        Bool = 16,
        Int8 = 20,
        Int2 = 21,
        Int4 = 23,
        ObjectId = 26,
        TransactionId = 28,
        Float4 = 700,
        Float8 = 701,
        Timestamp = 1114,
        TimestampWithZone = 1184,
        Numeric = 1700,
        Uuid = 2950,
        Jsonb = 3802,
    }

    /// <summary>Reads a list of format codes, and returns whether each of them means binary.</summary>
    public static List<bool> ReadFormats(ref ByteReader reader)
    {
        var formats = new List<bool>();
        for (long count = reader.Number(2); count > 0 && !reader.IsCut; count--)
        {
            formats.Add(reader.Number(2) == 1);
        }

        return formats;
    }

    /// <summary>Whether a value is binary. A single format applies to all values.</summary>
    public static bool IsBinary(List<bool> formats, int index) => formats.ElementAtOrDefault(formats.Count == 1 ? 0 : index);

    /// <summary>Reads a length and a value. If <paramref name="isSecret"/> is set, text is hidden.</summary>
    public static string Read(ref ByteReader reader, long type, bool isBinary, bool isSecret)
    {
        long length = reader.Number(4);
        if (length == uint.MaxValue)
        {
            return "NULL";
        }

        ReadOnlySpan<byte> bytes = reader.Take(length);
        if (isBinary && Binary(bytes, (Oid)type) is { } value)
        {
            return isSecret && (Oid)type is Oid.Uuid or Oid.Unknown ? Secrets.Mask : value;
        }

        return MessageText.Printable(isBinary && (Oid)type == Oid.Jsonb && !bytes.IsEmpty ? bytes[1..] : bytes) switch
        {
            null => $"({MessageText.Count(length, "byte")})",
            _ when isSecret => Secrets.Mask,
            { Length: > 0 and < 30 } text when !isBinary && text.All(c => c is '-' or '.' or (>= '0' and <= '9')) => text,
            string text => $"'{MessageText.Line(text, MessageText.ValueMax)}'",
        };
    }

    private static string? Binary(ReadOnlySpan<byte> bytes, Oid type)
    {
        long number = new ByteReader(bytes).Number(Math.Min(bytes.Length, 8));
        return (type, bytes.Length) switch
        {
            (Oid.Bool, 1) => number == 0 ? "false" : "true",
            (Oid.Int2, 2) => Invariant($"{(short)number}"),
            (Oid.Int4, 4) => Invariant($"{(int)number}"),
            (Oid.Int8, 8) or (Oid.ObjectId or Oid.TransactionId, 4) => Invariant($"{number}"),
            (Oid.Unknown, 2 or 4 or 8) when bytes[0] == 0 => Invariant($"{number}"),
            (Oid.Float4, 4) => Invariant($"{BitConverter.Int32BitsToSingle((int)number)}"),
            (Oid.Float8, 8) => Invariant($"{BitConverter.Int64BitsToDouble(number)}"),
            (Oid.Timestamp or Oid.TimestampWithZone, 8) when number is > MicrosecondsMin and < MicrosecondsMax =>
                Invariant($"'{Epoch.AddTicks(number * TimeSpan.TicksPerMicrosecond):yyyy-MM-dd HH:mm:ss.FFFFFF}'"),
            (Oid.Uuid, 16) => $"'{new Guid(bytes, bigEndian: true)}'",
            (Oid.Numeric, >= 8) => Numeric(bytes),
            _ => null,
        };
    }

    /// <summary>Formats digits of base 10,000, of which the first has the exponent <c>weight</c>.</summary>
    private static string? Numeric(ReadOnlySpan<byte> bytes)
    {
        const int Negative = 0x4000;
        var reader = new ByteReader(bytes[2..]);
        (int weight, long sign, int scale) = ((short)reader.Number(2), reader.Number(2), (int)reader.Number(2));
        if (weight > 10 || scale > 40 || sign is not (0 or Negative))
        {
            return null;
        }

        var digits = new StringBuilder();
        for (int exponent = Math.Max(weight, 0); exponent * 4 > -scale - 4; exponent--)
        {
            digits.Append(exponent == -1 ? "." : null);
            digits.Append(CultureInfo.InvariantCulture, $"{(exponent > weight ? 0 : reader.Number(2)):0000}");
        }

        string text = digits.ToString(0, digits.Length - ((4 - (scale % 4)) % 4)).TrimStart('0');
        return (sign == Negative ? "-" : null) + (text is "" or ['.', ..] ? "0" : null) + text;
    }
}
