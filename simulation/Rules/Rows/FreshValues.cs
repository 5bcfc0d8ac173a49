using System.Globalization;

namespace SimGraph.Rules.Rows;

/// <summary>Derives distinct values from a quoted literal. They keep its format, so that the application can still read them.</summary>
internal static class FreshValues
{
    private const string DateFormat = "yyyy-MM-dd";
    private const int ReplacedDigits = 8;

    /// <summary>Returns another literal for each positive number, or null if the column has no room or an unknown type.</summary>
    public static string? Of(EditedColumn column, int number)
    {
        (int start, int end) = (column.Literal.IndexOf('\'', StringComparison.Ordinal), column.Literal.LastIndexOf('\''));
        if (start < 0)
        {
            return null;
        }

        string text = column.Literal[(start + 1)..end].Replace("''", "'", StringComparison.Ordinal);

        // Bytes are written as X'…' or unhex('…'), except in PostgreSQL.
        bool isHexadecimal = start > 0 || column.Type == "bytea" || Guid.TryParse(text, out _);
        string? fresh = isHexadecimal ? AddToDigits(text, number) : AddDays(text, number) ?? AddSuffix(column, text, number);
        return fresh is null ? null : column.Literal[..start] + TableLayout.Literal(fresh) + column.Literal[(end + 1)..];
    }

    private static string? AddToDigits(string text, int number)
    {
        // Tests often number their GUIDs from 1.
        const uint Distance = 0x5100_0000;
        int start = text.Length - ReplacedDigits;
        if (start < 0 || !uint.TryParse(text.AsSpan(start), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out uint digits))
        {
            return null;
        }

        string format = text.Any(char.IsAsciiLetterLower) ? "x8" : "X8";
        return text[..start] + unchecked(digits + Distance + (uint)number).ToString(format, CultureInfo.InvariantCulture);
    }

    private static string? AddDays(string text, int number)
    {
        string head = text[..Math.Min(text.Length, DateFormat.Length)];
        bool isDate = DateOnly.TryParseExact(head, DateFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly date);
        return isDate && number <= DateOnly.MaxValue.DayNumber - date.DayNumber
            ? date.AddDays(number).ToString(DateFormat, CultureInfo.InvariantCulture) + text[head.Length..]
            : null;
    }

    private static string? AddSuffix(EditedColumn column, string text, int number)
    {
        bool isText = column.Type.Contains("char", StringComparison.Ordinal) || column.Type.Contains("text", StringComparison.Ordinal);
        string suffix = string.Create(CultureInfo.InvariantCulture, $"-{number}");
        int room = (column.LengthMax ?? int.MaxValue) - suffix.Length;
        return isText && room >= 0 ? text[..Math.Min(text.Length, room)] + suffix : null;
    }
}
