// Converts property values to and from the text of table cells and GraphML data. A value that no other kind can express losslessly is
// written as JSON.

using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Cells;

/// <summary>Reads and writes the value in a cell.</summary>
internal static class CellValue
{
    private const char Between = ';';
    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss.fffffff'Z'";

    /// <summary>Parses a cell.</summary>
    /// <exception cref="FormatException">The cell is not a valid value of this kind.</exception>
    public static PropertyValue Read(string key, CellKind kind, string cell, string defaultZone = CellTime.Utc)
    {
        try
        {
            return Read(kind, kind == CellKind.Time ? CellTime.ToRfc3339(cell, defaultZone) : cell);
        }
        catch (Exception exception) when (exception is FormatException or JsonException or ArgumentException)
        {
            throw new FormatException($"property '{key}': {exception.Message}", exception);
        }
    }

    /// <summary>Splits a cell into list items.</summary>
    /// <exception cref="FormatException">The list has more items than any value can hold.</exception>
    public static string[] Split(string cell, char separator = Between, StringSplitOptions options = StringSplitOptions.None) =>
        cell.AsSpan().Count(separator) <= GraphLimits.ValueBytesMax
            ? cell.Split(separator, options)
            : throw new FormatException($"the list has more than {GraphLimits.ValueBytesMax} items");

    /// <summary>The kind of column that a value belongs in.</summary>
    public static CellKind KindOf(PropertyValue value) => value.Kind switch
    {
        PropertyKind.Text => CellKind.Text,
        PropertyKind.Int64 => CellKind.Integer,
        PropertyKind.Float64 when double.IsFinite(value.AsFloat64()) => CellKind.Number,
        PropertyKind.Boolean => CellKind.Boolean,
        PropertyKind.Timestamp => CellKind.Time,
        PropertyKind.TextArray when IsPlain(value.AsTextArray()) => CellKind.Texts,
        PropertyKind.Int64Array when value.AsInt64Array().Length > 0 => CellKind.Integers,
        PropertyKind.Float64Array when value.AsFloat64Array() is { Length: > 0 } numbers && Array.TrueForAll(numbers, double.IsFinite) =>
            CellKind.Numbers,
        PropertyKind.BooleanArray when value.AsBooleanArray().Length > 0 => CellKind.Booleans,
        _ => CellKind.Json,
    };

    /// <summary>Formats a value for a column of the given kind, which is the value's own kind or JSON.</summary>
    public static string Write(CellKind kind, PropertyValue value) => kind switch
    {
        CellKind.Text => value.AsText(),
        CellKind.Integer => Text(value.AsInt64()),
        CellKind.Number => Text(value.AsFloat64()),
        CellKind.Boolean => Text(value.AsBoolean()),
        CellKind.Time => value.AsTimestamp().ToString(TimeFormat, CultureInfo.InvariantCulture),
        CellKind.Texts => string.Join(Between, value.AsTextArray()),
        CellKind.Integers => string.Join(Between, value.AsInt64Array().Select(Text)),
        CellKind.Numbers => string.Join(Between, value.AsFloat64Array().Select(Text)),
        CellKind.Booleans => string.Join(Between, value.AsBooleanArray().Select(Text)),
        _ => Json(value),
    };

    private static bool IsPlain(string[] texts) => texts is not ([] or [""])
        && Array.TrueForAll(texts, static text => !text.Contains(Between, StringComparison.Ordinal));

    private static string Text(long value) => value.ToString(CultureInfo.InvariantCulture);

    private static string Text(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    private static string Text(bool value) => value ? "true" : "false";

    private static string Json(PropertyValue value)
    {
        ArrayBufferWriter<byte> buffer = new();
        using (Utf8JsonWriter writer = new(buffer))
        {
            GraphJson.WriteValue(writer, value);
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static PropertyValue Read(CellKind kind, string cell) => kind switch
    {
        CellKind.Text => PropertyValue.From(cell),
        CellKind.Integer => PropertyValue.From(Integer(cell)),
        CellKind.Number => PropertyValue.From(Number(cell)),
        CellKind.Boolean => PropertyValue.From(Boolean(cell)),
        CellKind.Time => Json($"{{\"timestamp\":{JsonSerializer.Serialize(cell.Trim())}}}"),
        CellKind.Json => Json(cell),
        CellKind.Texts => PropertyValue.FromArray(Split(cell)),
        CellKind.Integers => PropertyValue.FromArray([.. Split(cell).Select(Integer)]),
        CellKind.Numbers => PropertyValue.FromArray([.. Split(cell).Select(Number)]),
        _ => PropertyValue.FromArray([.. Split(cell).Select(Boolean)]),
    };

    /// <summary>Accepts 12.0, which pandas writes in a column with gaps. Refuses 12.000, which may mean twelve thousand.</summary>
    private static long Integer(string text) =>
        long.TryParse(text is [.. var whole, '.', '0'] ? whole : text, NumberStyles.Integer, CultureInfo.InvariantCulture, out long value)
        ? value
        : throw new FormatException($"'{text}' is not an integer of 64 bits");

    /// <summary>Also accepts "inf", the abbreviation that XML Schema, Python and R use.</summary>
    private static double Number(string text) => double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value)
        ? double.IsInfinity(value) && text.Any(char.IsAsciiDigit)
            ? throw new FormatException($"'{text}' does not fit into 64 bits")
            : value
        : text.Trim().ToUpperInvariant() switch
        {
            "INF" or "+INF" => double.PositiveInfinity,
            "-INF" => double.NegativeInfinity,
            _ => throw new FormatException($"'{text}' is not a number; use a decimal point, as in 1.5, and no thousands separator"),
        };

    private static bool Boolean(string text) => bool.TryParse(text, out bool value) ? value
        : text.Trim() is ['0' or '1'] digit ? digit == "1"
        : throw new FormatException($"'{text}' is neither true nor false");

    private static PropertyValue Json(string json)
    {
        using JsonFootprint footprint = JsonFootprint.OfValue(json);
        using JsonDocument document = JsonDocument.Parse(json);
        return GraphJson.ReadValue(document.RootElement);
    }
}
