using System.Text.Json;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>A value in a history.</summary>
/// <param name="Kind">The JSON type.</param>
/// <param name="Text">The same for equal values, regardless of spaces, escapes, the order of members and zeros after a point.</param>
/// <param name="Plain">The content of a string, or else <paramref name="Text"/>.</param>
/// <param name="Items">The items of an array; empty for other types.</param>
internal sealed record JsonDatum(JsonValueKind Kind, string Text, string Plain, IReadOnlyList<JsonDatum> Items)
{
    public static JsonDatum Null { get; } = new(JsonValueKind.Null, "null", "null", []);

    public bool IsNull => Kind == JsonValueKind.Null;

    public static JsonDatum Of(JsonElement element)
    {
        JsonValueKind kind = element.ValueKind;
        JsonDatum[] items = kind == JsonValueKind.Array ? [.. element.EnumerateArray().Select(Of)] : [];
        string? content = kind == JsonValueKind.String ? element.GetString() : null;
        string text = kind switch
        {
            JsonValueKind.String => Quote(content!),
            JsonValueKind.Array => $"[{string.Join(',', items.Select(static item => item.Text))}]",
            JsonValueKind.Object => $"{{{string.Join(',', element.EnumerateObject().Select(Format).Order(StringComparer.Ordinal))}}}",
            _ => WithoutTrailingZeros(element.GetRawText()),
        };
        return new JsonDatum(kind, text, content ?? text, items);
    }

    private static string Format(JsonProperty member) => $"{Quote(member.Name)}:{Of(member.Value).Text}";

    private static string Quote(string text) =>
        $"\"{text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    private static string WithoutTrailingZeros(string number) =>
        number.Contains('.', StringComparison.Ordinal) && !number.AsSpan().ContainsAny('e', 'E')
            ? number.TrimEnd('0').TrimEnd('.') : number;
}
