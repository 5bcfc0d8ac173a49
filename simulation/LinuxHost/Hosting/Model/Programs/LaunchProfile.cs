using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Reads the file <c>launchSettings.json</c> of a project.</summary>
internal static class LaunchProfile
{
    public const string Variable = "DOTNET_LAUNCH_PROFILE";

    public static string PathIn(string? folder) => Path.Join(folder, "Properties", "launchSettings.json");

    /// <summary>Returns the variables that <c>dotnet run</c> sets for the named profile, or else for the first.</summary>
    /// <exception cref="UsageException">The file is malformed.</exception>
    public static Dictionary<string, string> VariablesOf(string path, string? chosen)
    {
        try
        {
            var lenient = new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
            JsonNode? settings = File.Exists(path) ? JsonNode.Parse(File.ReadAllText(path), documentOptions: lenient) : null;
            (string name, JsonNode? profile) = (settings?["profiles"]?.AsObject() ?? [])
                .Where(static one => (string?)one.Value?["commandName"] == "Project").OrderBy(one => one.Key != chosen).FirstOrDefault();
            return profile is null ? [] : new((profile["environmentVariables"]?.AsObject() ?? [])
                .Select(static one => KeyValuePair.Create(one.Key, $"{one.Value}")))
            {
                [Variable] = name,
            };
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or ArgumentException or UnauthorizedAccessException)
        {
            throw new UsageException($"{Path.GetRelativePath(".", path)} cannot be read: {e.Message}", e);
        }
    }
}
