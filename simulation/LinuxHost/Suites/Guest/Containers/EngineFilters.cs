using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Images;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>The filters of the lists of the Engine API.</summary>
internal static class EngineFilters
{
    /// <summary>Returns the containers, networks or volumes that the parameter <c>filters</c> selects.</summary>
    public static JsonArray Apply(EngineCall call, IEnumerable<JsonObject> items)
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
