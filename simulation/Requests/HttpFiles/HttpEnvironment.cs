using System.Text.Json;
using SimGraph;
using SimGraph.Simulation.TextFiles;

namespace SimGraph.Hosting.Requests.HttpFiles;

/// <summary>Reads the variables that the editors keep outside an <c>.http</c> file: in its folder, or in one above.</summary>
/// <param name="application">Reads the files.</param>
/// <param name="chosen">The name of the environment; null for one that is meant for development.</param>
internal sealed class HttpEnvironment(IWebApplication application, string? chosen)
{
    private const string Shared = "$shared";
    private const string EditorSettings = ".vscode/settings.json";
    private const int FoldersAbove = 5;

    // An earlier file takes precedence.
    private static readonly string[] Files =
        ["http-client.env.json.user", "http-client.private.env.json", "http-client.env.json", EditorSettings];

    /// <summary>Returns null if there is no such file.</summary>
    /// <exception cref="UsageException">The file is not text.</exception>
    public static string? ReadText(IWebApplication application, string path) =>
        application.ReadFile(path) is { } bytes ? TextFile.Join(TextFile.Lines(new MemoryStream(bytes))) : null;

    /// <exception cref="UsageException">A file is malformed, or the variable is not supported.</exception>
    public string? Find(HttpFile file, string variable)
    {
        JsonElement?[] files = [.. Files.Select(name => EnvironmentsIn(file, name))];
        string[] names = [.. files.SelectMany(JsonValues.MembersOf).Select(static one => one.Name).Except([Shared])];
        if (chosen is not null && names is not [] && !names.Contains(chosen))
        {
            throw new UsageException($"--http-env: there is no environment '{chosen}', but only {string.Join(", ", names)}");
        }

        string environment = chosen ?? names.OrderByDescending(IsForDevelopment).FirstOrDefault(Shared);
        IEnumerable<JsonElement?> values =
            from section in (string[])[environment, Shared]
            from json in files
            select JsonValues.ChildOf(JsonValues.ChildOf(json, section), variable);
        return values.FirstOrDefault(static value => value is not null) switch
        {
            { ValueKind: JsonValueKind.Object } =>
                throw new UsageException($"'{variable}' comes from a store of secrets, which is not read. Use $processEnv instead"),
            { ValueKind: JsonValueKind.String } text => text.GetString(),
            var other => other?.GetRawText(),
        };
    }

    public string? FindInDotEnv(HttpFile file, string variable) => Nearest(file, ".env")?.Split('\n')
        .Select(static line => line.Split('=', 2, StringSplitOptions.TrimEntries))
        .LastOrDefault(parts => parts is [var name, _] && name.Split(' ')[^1] == variable)?[1].Trim('"', '\'');

    private static bool IsForDevelopment(string name) =>
        name.StartsWith("dev", StringComparison.OrdinalIgnoreCase) || name.StartsWith("local", StringComparison.OrdinalIgnoreCase);

    private JsonElement? EnvironmentsIn(HttpFile file, string name) => Nearest(file, name)?.Trim() switch
    {
        null or [] => null,
        var text when name == EditorSettings => JsonValues.ChildOf(JsonValues.Parse(text), "rest-client.environmentVariables"),
        var text => JsonValues.Parse(text) ?? throw new UsageException($"{name} is not valid JSON"),
    };

    private string? Nearest(HttpFile file, string name) => Enumerable.Range(0, FoldersAbove + 1)
        .Select(levels => ReadText(application, file.Beside(string.Concat(Enumerable.Repeat("../", levels)) + name)))
        .FirstOrDefault(static text => text is not null);
}
