using System.Globalization;
using System.Net;
using System.Text;
using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Rules.Protocols.PostgreSql;

/// <summary>Formats a parameter or a column of PostgreSQL like a literal of SQL.</summary>
internal static class PostgresValue
{
    private const long MicrosecondsMax = 100_000_000_000_000_000;
    private const long MicrosecondsMin = -60_000_000_000_000_000;
    private const int ElementsMax = 10;
    private const int DimensionsMax = 6;
    private static readonly DateTimeOffset Epoch = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The numbers of the types in the catalog pg_type.</summary>
    private enum Oid : long
    {
        Unknown = 0,
        Bool = 16,
        Bytes = 17,
        Int8 = 20,
        Int2 = 21,
        Int4 = 23,
        ObjectId = 26,
        TransactionId = 28,
        Network = 650,
        Float4 = 700,
        Float8 = 701,
        Money = 790,
        Address = 869,
        Date = 1082,
        Time = 1083,
        Timestamp = 1114,
        TimestampWithZone = 1184,
        Interval = 1186,
        TimeWithZone = 1266,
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
    public static string Read(ref ByteReader reader, long type, bool isBinary, bool isSecret, bool isElement = false)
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

        if (isBinary && !isElement && (Oid)type != Oid.Bytes && ArrayOf(bytes, isSecret) is { } array)
        {
            return array;
        }

        return MessageText.Printable(isBinary && (Oid)type == Oid.Jsonb && !bytes.IsEmpty ? bytes[1..] : bytes) switch
        {
            null => $"({MessageText.Count(length, "byte")})",
            _ when isSecret => Secrets.Mask,
            { Length: > 0 and < 30 } text when !isBinary && text.All(c => c is '-' or '.' or (>= '0' and <= '9')) => text,
            string text => $"'{MessageText.Line(text, MessageText.ValueMax).Replace("'", "''", StringComparison.Ordinal)}'",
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
            (Oid.Timestamp or Oid.TimestampWithZone, 8) when number is long.MaxValue or long.MinValue => Infinity(number),
            (Oid.Date, 4) => Date((int)number),
            (Oid.Time, 8) => $"'{Time(number)}'",
            (Oid.TimeWithZone, 12) => $"'{Time(number)}{Zone(secondsWest: Int32(bytes[8..]))}'",
            (Oid.Interval, 16) => Interval(number, days: Int32(bytes[8..]), months: Int32(bytes[12..])),
            (Oid.Money, 8) => Invariant($"{number / 100m:0.00}"),
            (Oid.Address or Oid.Network, 8 or 20) => Invariant($"'{new IPAddress(bytes[4..])}/{bytes[1]}'"),
            (Oid.Uuid, 16) => $"'{new Guid(bytes, bigEndian: true)}'",
            (Oid.Numeric, >= 8) => Numeric(bytes),
            _ => null,
        };
    }

    private static int Int32(ReadOnlySpan<byte> bytes) => (int)new ByteReader(bytes).Number(4);

    private static string Infinity(long sign) => sign < 0 ? "'-infinity'" : "'infinity'";

    private static string? Date(int days)
    {
        if (days is int.MaxValue or int.MinValue)
        {
            return Infinity(days);
        }

        long day = (Epoch.Ticks / TimeSpan.TicksPerDay) + days;
        return day < 0 || day > DateOnly.MaxValue.DayNumber ? null : Invariant($"'{DateOnly.FromDayNumber((int)day):yyyy-MM-dd}'");
    }

    private static string Time(long microseconds)
    {
        decimal seconds = Math.Abs((decimal)microseconds / TimeSpan.MicrosecondsPerSecond);
        long minutes = (long)(seconds / 60);
        return Invariant($"{(microseconds < 0 ? "-" : null)}{minutes / 60:00}:{minutes % 60:00}:{seconds % 60:00.######}");
    }

    private static string Zone(int secondsWest) => Invariant($@"{(secondsWest > 0 ? '-' : '+')}{TimeSpan.FromSeconds(secondsWest):hh\:mm}");

    private static string Interval(long microseconds, int days, int months) =>
        $"'{(months == 0 ? null : $"{MessageText.Count(months, "month")} ")}{(days == 0 ? null : $"{MessageText.Count(days, "day")} ")}"
            + $"{Time(microseconds)}'";

    /// <summary>Recognizes an array by its layout, because each type of elements has another array type.</summary>
    private static string? ArrayOf(ReadOnlySpan<byte> bytes, bool isSecret)
    {
        var reader = new ByteReader(bytes);
        (long dimensions, long hasNulls, long type) = (reader.Number(4), reader.Number(4), reader.Number(4));
        if (dimensions > DimensionsMax || hasNulls > 1 || type == 0)
        {
            return null;
        }

        List<long> lengths = [];
        while (lengths.Count < dimensions)
        {
            lengths.Add(reader.Number(4));
            reader.Take(4);
        }

        List<string> elements = [];
        while (reader.HasMore && elements.Count < ElementsMax)
        {
            elements.Add(Read(ref reader, type, isBinary: true, isSecret, isElement: true));
        }

        long count = dimensions == 0 ? 0 : lengths.Aggregate(static (product, length) => unchecked(product * length));
        string shape = dimensions > 1 ? $" ({string.Join(" x ", lengths)})" : string.Empty;
        return reader.IsCut || elements.Count != Math.Min(count, ElementsMax) ? null
            : $"ARRAY[{string.Join(", ", elements)}{(reader.HasMore ? ", ..." : null)}]{shape}";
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
