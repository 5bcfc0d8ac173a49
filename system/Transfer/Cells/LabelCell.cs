using System.Text.Json;

namespace SimGraph.Transfer.Cells;

/// <summary>
/// The labels of a node in one text of an exported file: with a separator between them, or as an array of JSON if a label has it.
/// </summary>
internal static class LabelCell
{
    private const char Array = '[';

    /// <summary>Writes labels.</summary>
    public static string Write(IReadOnlyList<string> labels, char separator = ';') =>
        labels.Any(label => label.Contains(separator, StringComparison.Ordinal) || label.StartsWith(Array) || !IsPlain(label))
            ? JsonSerializer.Serialize(labels)
            : string.Join(separator, labels);

    /// <summary>Whether a text has only characters that each format can hold as they are.</summary>
    public static bool IsPlain(string text) => text.AsSpan().IndexOfAnyExceptInRange(' ', '\uFFFD') < 0;

    /// <summary>Reads them.</summary>
    /// <exception cref="FormatException">They are none.</exception>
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
