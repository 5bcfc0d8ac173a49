using System.Text.Json;

namespace SimGraph.Transfer.Cells;

/// <summary>
/// Encodes the labels of a node as one string for export: joined by a separator, or as a JSON array if that would be ambiguous.
/// </summary>
internal static class LabelCell
{
    private const char Array = '[';

    public static string Write(IReadOnlyList<string> labels, char separator = ';') =>
        labels.Any(label => label.Contains(separator, StringComparison.Ordinal) || label.StartsWith(Array) || !IsPlain(label))
            ? JsonSerializer.Serialize(labels)
            : string.Join(separator, labels);

    /// <summary>Whether every format can hold all characters of the text without escaping.</summary>
    public static bool IsPlain(string text) => text.AsSpan().IndexOfAnyExceptInRange(' ', '\uFFFD') < 0;

    public static string[] Read(string text, char separator = ';')
    {
        try
        {
            return text.StartsWith(Array)
                ? JsonSerializer.Deserialize<string[]>(text)!
                : CellValue.Split(text, separator, StringSplitOptions.RemoveEmptyEntries);
        }
        catch (JsonException exception)
        {
            throw new FormatException($"'{text}' is not a list of labels", exception);
        }
    }
}
