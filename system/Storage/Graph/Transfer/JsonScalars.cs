// Programs write the same value in different ways: JavaScript can write a large integer only as a string, protobuf writes NaN as a string,
// and languages differ in the number of digits of a time. Any unambiguous form is accepted. An ambiguous form is refused with a message
// that explains what is missing.

using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace SimGraph.Storage.Graph;

/// <summary>Reads JSON scalars of a known kind. Each method throws a <see cref="FormatException"/> for invalid input.</summary>
internal static partial class JsonScalars
{
    private const int ShownCharsMax = 40;
    private const int FractionDigits = 7;
    private const ulong NaNBits = 0x7FF8_0000_0000_0000;
    private const NumberStyles Fraction = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;

    public static string Text(JsonElement text) =>
        text.ValueKind == JsonValueKind.String ? text.GetString()! : throw Wrong(text, "a text");

    public static bool Boolean(JsonElement flag) =>
        flag.ValueKind is JsonValueKind.True or JsonValueKind.False ? flag.GetBoolean() : throw Wrong(flag, "true or false");

    /// <summary>Reads an integer, given as a number or a string.</summary>
    public static long Integer(JsonElement number) =>
        long.TryParse(Digits(number), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long integer)
        ? integer
        : throw Wrong(number, "a 64-bit integer");

    /// <summary>
    /// Reads a floating-point number, given as a number, a string, or hexadecimal bits (for values that JSON cannot represent).
    /// </summary>
    public static double Double(JsonElement number)
    {
        string? text = Digits(number);
        switch (text)
        {
            case "NaN":
                return BitConverter.UInt64BitsToDouble(NaNBits);
            case "Infinity":
                return double.PositiveInfinity;
            case "-Infinity":
                return double.NegativeInfinity;
            default:
                return TryReadBits(text, sizeof(double), out ulong bits) ? BitConverter.UInt64BitsToDouble(bits)
                    : double.TryParse(text, Fraction, CultureInfo.InvariantCulture, out double value) && double.IsFinite(value) ? value
                    : throw Wrong(number, "a number that fits in a 64-bit float");
        }
    }

    /// <summary>Reads a vector component, given as a number, a string, or hexadecimal bits.</summary>
    public static float Single(JsonElement number)
    {
        string? text = Digits(number);
        if (TryReadBits(text, sizeof(float), out ulong bits))
        {
            return BitConverter.UInt32BitsToSingle((uint)bits);
        }

        return float.TryParse(text, Fraction, CultureInfo.InvariantCulture, out float value) && float.IsFinite(value)
            ? value
            : throw Wrong(number, "a number that fits in a 32-bit float");
    }

    /// <summary>Reads Base64; the URL-safe alphabet, missing padding and line breaks are accepted.</summary>
    public static byte[] Bytes(JsonElement base64)
    {
        string digits = string.Concat(Text(base64).Where(static digit => !char.IsWhiteSpace(digit)))
            .Replace('-', '+').Replace('_', '/').TrimEnd('=');
        try
        {
            return Convert.FromBase64String(digits.PadRight((digits.Length + 3) / 4 * 4, '='));
        }
        catch (FormatException)
        {
            throw Wrong(base64, "Base64");
        }
    }

    /// <summary>Reads an RFC 3339 timestamp, truncated to 100 ns.</summary>
    public static DateTimeOffset Time(JsonElement time)
    {
        Match parts = TimeParts().Match(Text(time));
        if (!parts.Success)
        {
            throw Wrong(time, "a time such as 2026-12-31T23:59:59.123Z");
        }

        string zone = parts.Groups["zone"].Value.ToUpperInvariant();
        if (zone.Length == 0)
        {
            throw Wrong(time, "a time with its zone: end it with Z, or with an offset such as +01:00");
        }

        string fraction = parts.Groups["fraction"].Value.PadRight(FractionDigits, '0')[..FractionDigits];
        string offset = zone == "Z" ? "+00:00" : zone.Contains(':', StringComparison.Ordinal) ? zone : zone.Insert(3, ":");
        string second = parts.Groups["second"].Value.PadLeft(2, '0');
        return DateTimeOffset.TryParseExact(
            $"{parts.Groups["date"].Value}T{parts.Groups["minute"].Value}:{second}.{fraction}{offset}",
            "yyyy-MM-dd'T'HH:mm:ss.fffffffzzz", CultureInfo.InvariantCulture, DateTimeStyles.None, out DateTimeOffset read)
            ? read
            : throw Wrong(time, "a valid time in the years 1 to 9999");
    }

    private static string? Digits(JsonElement number) => number.ValueKind switch
    {
        JsonValueKind.Number => number.GetRawText(),
        JsonValueKind.String => number.GetString(),
        _ => null,
    };

    private static bool TryReadBits(string? text, int bytes, out ulong bits)
    {
        bits = 0;
        return text is not null && text.Length == 2 + (2 * bytes) && text.StartsWith("0x", StringComparison.Ordinal)
            && ulong.TryParse(text.AsSpan(2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out bits);
    }

    private static FormatException Wrong(JsonElement value, string wanted)
    {
        string shown = value.GetRawText();
        return new FormatException($"{(shown.Length <= ShownCharsMax ? shown : $"{shown[..ShownCharsMax]}…")} is not {wanted}");
    }

    [GeneratedRegex(
        "^(?<date>[0-9]{4}-[0-9]{2}-[0-9]{2})[Tt ](?<minute>[0-9]{2}:[0-9]{2})(:(?<second>[0-9]{2})(\\.(?<fraction>[0-9]+))?)?"
        + "(?<zone>[Zz]|[+-][0-9]{2}:?[0-9]{2}|)$",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex TimeParts();
}
