using System.Text.Json;
using SimGraph;
using SimGraph.Simulation.TextFiles;

namespace SimGraph.Rules.HttpFiles;

/// <summary>Reads the variables that the editors keep outside an <c>.http</c> file: in its folder, or in one above.</summary>
/// <param name="application">Reads the files.</param>
/// <param name="chosen">The name of the environment; null for one that is meant for development.</param>
internal sealed class HttpEnvironment(IWebApplication application, string? chosen)
{
    public const string Shared = "$shared";

    private const string EditorSettings = ".vscode/settings.json";
    private const int FoldersAbove = 5;

    // An earlier file takes precedence.
    private static readonly string[] Files =
        ["http-client.env.json.user", "http-client.private.env.json", "http-client.env.json", EditorSettings];

    /// <summary>Returns null if there is no such file.</summary>
    /// <exception cref="UsageException">The file is not text.</exception>
    public static string? ReadText(IWebApplication application, string path) =>
        application.ReadFile(path) is { } bytes ? TextFile.Read(bytes, path) : null;

    /// <param name="file">The file that uses the variable.</param>
    /// <param name="variable">Its name, or a path into an object, such as <c>users[0].name</c>.</param>
    /// <param name="environment">Null for the current one.</param>
    /// <exception cref="UsageException">A file is malformed, or the variable is not supported.</exception>
    public string? Find(HttpFile file, string variable, string? environment = null)
    {
        JsonElement?[] files = EnvironmentsOf(file);
        IEnumerable<JsonElement?> values =
            from section in (string[])[environment ?? CurrentIn(files), Shared]
            from json in files
            let variables = JsonValues.ChildOf(json, section)
            select JsonValues.ChildOf(variables, variable) ?? JsonPath.First(variables, $".{variable.TrimStart('.', '*')}");
        JsonElement? found = values.FirstOrDefault(static value => value is not null);
        return JsonValues.ChildOf(found, "provider") is null
            ? JsonValues.TextOf(found)
            : throw new UsageException($"'{variable}' comes from a store of secrets, which is not read. Use $processEnv instead");
    }

    /// <summary>Prefers the file of the current environment, such as <c>.env.dev</c>.</summary>
    public string? FindInDotEnv(HttpFile file, string variable) =>
        DotEnv.Read($"{Nearest(file, ".env")}\n{Nearest(file, $".env.{CurrentIn(EnvironmentsOf(file))}")}")
            .LastOrDefault(one => one.Name == variable).Value;

    /// <summary>Returns the headers that REST Client adds to each request that lacks them, as <c>Name: value</c>.</summary>
    public IEnumerable<string> DefaultHeadersOf(HttpFile file) =>
        JsonValues.MembersOf(JsonValues.ChildOf(JsonValues.Parse($"{Nearest(file, EditorSettings)}"), "rest-client.defaultHeaders"))
            .Select(static header => $"{header.Name}: {JsonValues.TextOf(header.Value)}");

    private static bool IsForDevelopment(string name) =>
        name.StartsWith("dev", StringComparison.OrdinalIgnoreCase) || name.StartsWith("local", StringComparison.OrdinalIgnoreCase);

    private string CurrentIn(JsonElement?[] files)
    {
        string[] names = [.. files.SelectMany(JsonValues.MembersOf).Select(static one => one.Name).Except([Shared, "$schema"])];
        if (chosen is not null && names is not [] && !names.Contains(chosen))
        {
            throw new UsageException($"--http-env: there is no environment '{chosen}', but only {string.Join(", ", names)}");
        }

        return chosen ?? names.OrderByDescending(IsForDevelopment).FirstOrDefault(Shared);
    }

    private JsonElement?[] EnvironmentsOf(HttpFile file) => [.. Files.Select(name => EnvironmentsIn(file, name))];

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
