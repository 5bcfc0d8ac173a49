using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Effects;

/// <summary>Divides JSON into its members, so that one generated member hides no other.</summary>
internal static class Documents
{
    /// <summary>Returns the members that differ. Any other text is a single member.</summary>
    public static IEnumerable<Cell> Compare(string name, string? before, string? after)
    {
        Cell[] olds = MembersOf(name, before), news = MembersOf(name, after);
        var oldValues = olds.ToDictionary(static cell => cell.Path, static cell => cell.New);
        IEnumerable<Cell> removed = olds.ExceptBy(news.Select(static cell => cell.Path), static cell => cell.Path);
        return news.Select(cell => cell with { Old = oldValues.GetValueOrDefault(cell.Path) })
            .Concat(removed.Select(static cell => cell with { Old = cell.New, New = null }))
            .Where(static cell => cell.Old != cell.New)
            .Select(WithoutGeneratedNames)
            .OrderBy(static cell => cell.Path, StringComparer.Ordinal);
    }

    /// <summary>Returns the members of a call with an effect.</summary>
    public static Cell[] Of(ObservedCall call) => [.. Compare("address", null, call.Address), .. Compare("body", null, call.Body)];

    // The keys of a dictionary may be generated too.
    private static Cell WithoutGeneratedNames(Cell cell) =>
        cell with { Name = Masks.Apply(Mask.Times, cell.Name)!, Path = Masks.Apply(Mask.Times, cell.Path)! };

    private static Cell[] MembersOf(string name, string? text) =>
        text is null ? [] : [.. Split(name, name, Decoded(text)).DistinctBy(static cell => cell.Path)];

    private static Cell[] Split(string name, string path, string text)
    {
        try
        {
            if (text.AsSpan().TrimStart() is ['{' or '[', ..])
            {
                using var document = JsonDocument.Parse(text);
                return [.. Split(name, path, document.RootElement)];
            }
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException or ArgumentException)
        {
            // It only begins like JSON, as an array of PostgreSQL does, or it is no valid Unicode.
        }

        return [new Cell(name, Old: null, text) { Path = path }];
    }

    private static IEnumerable<Cell> Split(string name, string path, JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object => element.EnumerateObject().SelectMany(one => Split($"{name}.{one.Name}", $"{path}.{one.Name}", one.Value)),
        JsonValueKind.Array => element.EnumerateArray().SelectMany((item, index) => Split($"{name}[]", $"{path}[{index}]", item)),
        JsonValueKind.String => Split(name, path, element.GetString()!),
        JsonValueKind.Null => [],
        _ => Split(name, path, element.GetRawText()),
    };

    /// <summary>Returns the JSON in a binary column, which databases print in hexadecimal.</summary>
    private static string Decoded(string text)
    {
        string digits = text switch
        {
            ['\\' or '0', 'x', .. var rest] => rest,
            ['X' or 'x', '\'', .. var rest, '\''] => rest,
            _ => string.Empty,
        };
        byte[] bytes = digits.Length % 2 == 0 && digits.All(char.IsAsciiHexDigit) ? Convert.FromHexString(digits) : [];
        return bytes is [(byte)'{' or (byte)'[', ..] && Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes) : text;
    }
}
