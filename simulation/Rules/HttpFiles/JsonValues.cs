using System.Globalization;
using System.Text.Json;

namespace SimGraph.Rules.HttpFiles;

/// <summary>Reads the values of a JSON body by their paths, such as <c>$.items[0].id</c>.</summary>
internal static class JsonValues
{
    private static readonly JsonDocumentOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Returns null if the text is not JSON.</summary>
    public static JsonElement? Parse(string text)
    {
        try
        {
            using JsonDocument? document = text is [] ? null : JsonDocument.Parse(text, Lenient);
            return document?.RootElement.Clone();
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Evaluates a <see cref="JsonPath"/>. Returns null if there is no such value.</summary>
    public static string? Find(string text, string path)
    {
        JsonElement? json = Parse(text);
        return path == "*" || (path == "$" && json is null) ? text : TextOf(JsonPath.First(json, path));
    }

    /// <summary>Returns a string without its quotes, and any other value as JSON.</summary>
    public static string? TextOf(JsonElement? json) =>
        json?.ValueKind is JsonValueKind.String ? json.Value.GetString() : json?.GetRawText();

    public static JsonElement? ChildOf(JsonElement? parent, string name) => parent switch
    {
        { ValueKind: JsonValueKind.Object } members when members.TryGetProperty(name, out JsonElement member) => member,
        { ValueKind: JsonValueKind.Array } items when int.TryParse(name, CultureInfo.InvariantCulture, out int index) =>
            items.EnumerateArray().Cast<JsonElement?>().ElementAtOrDefault(index < 0 ? items.GetArrayLength() + index : index),
        _ => null,
    };

    /// <summary>Returns nothing unless the value is an object.</summary>
    public static IEnumerable<JsonProperty> MembersOf(JsonElement? json) =>
        json is { ValueKind: JsonValueKind.Object } members ? members.EnumerateObject() : Enumerable.Empty<JsonProperty>();

    /// <summary>Lists the strings and numbers, with the name of their member and of the member around that.</summary>
    public static IEnumerable<(string Path, string Parent, string Name, string Value)> LeavesOf(JsonElement json, int itemsMax)
    {
        return Walk(json, "$", string.Empty, string.Empty);

        IEnumerable<(string, string, string, string)> Walk(JsonElement node, string path, string parent, string name) =>
            node.ValueKind switch
        {
            JsonValueKind.Object =>
                node.EnumerateObject().SelectMany(member => Walk(member.Value, $"{path}.{member.Name}", name, member.Name)),
            JsonValueKind.Array =>
                node.EnumerateArray().Take(itemsMax).SelectMany((item, index) => Walk(item, $"{path}[{index}]", parent, name)),
            JsonValueKind.String or JsonValueKind.Number => [(path, parent, name, node.ToString())],
            _ => [],
        };
    }
}
