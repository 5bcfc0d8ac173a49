using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Guest.Containers;

/// <summary>Reads and writes the values of the Engine API, in which null, empty and missing mean the same.</summary>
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

    /// <summary>Returns the containers, networks or volumes that the parameter <c>filters</c> selects.</summary>
    public static JsonArray Filter(EngineCall call, IEnumerable<JsonObject> items)
    {
        foreach ((string kind, JsonNode? given) in JsonNode.Parse(call.Query("filters") ?? "{}").Members())
        {
            string[] values = given is JsonObject set ? [.. set.Select(static member => member.Key)] : given.Texts();
            items = items.Where(item => kind switch
            {
                "label" => values.All(label => item["Labels"].Members().Any(own => label == own.Key || label == $"{own.Key}={own.Value}")),
                "name" => values.Any(name => HasName((item["Name"] ?? item["Names"]![0]).Text()!, name)),
                "id" => values.Any(id => item["Id"].Text()?.StartsWith(id, StringComparison.Ordinal) == true),
                "status" => values.Contains(item["State"].Text()),
                _ => throw EngineException.NotSimulated($"it uses the filter '{kind}' of the Docker Engine API, which is not simulated"),
            });
        }

        return new JsonArray([.. items.Select(static item => item.DeepClone())]);
    }

    private static bool HasName(string name, string pattern) =>
        Regex.IsMatch(name, pattern) || Regex.IsMatch(name.TrimStart('/'), pattern);
}
