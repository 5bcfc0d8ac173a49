using System.Globalization;
using System.Text.Json.Nodes;

namespace SimGraph.Hosting.Model.Images;

/// <summary>Reads and writes the values of image manifests and the Engine API, in which null, empty and missing mean the same.</summary>
internal static class EngineJson
{
    public static string? Text(this JsonNode? node) => (string?)node is { Length: > 0 } text ? text : null;

    public static bool IsTrue(this JsonNode? node) => (bool?)node == true;

    public static IEnumerable<JsonNode> Items(this JsonNode? node) => node?.AsArray().OfType<JsonNode>() ?? [];

    public static string[] Texts(this JsonNode? node) => [.. node.Items().Select(static item => (string)item!)];

    public static JsonObject Members(this JsonNode? node) => node?.AsObject() ?? [];

    public static JsonArray ArrayOf(params IEnumerable<string> texts) => new([.. texts.Select(static text => (JsonNode)text)]);

    public static JsonObject ObjectOf<T>(IEnumerable<T> items, Func<T, string> name, Func<T, JsonNode?> value) =>
        new(items.Select(item => KeyValuePair.Create(name(item), value(item))));

    public static string TimeOf(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fffffff'00Z'", CultureInfo.InvariantCulture);
}
