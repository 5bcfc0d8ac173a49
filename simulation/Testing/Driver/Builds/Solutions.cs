using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using SimGraph.Hosting.Driver.Builds;

namespace SimGraph.Hosting.Testing.Driver.Builds;

/// <summary>Lists the projects of solutions, solution filters and folders.</summary>
internal static partial class Solutions
{
    public static bool IsSolution(string path) => Path.GetExtension(path) is ".sln" or ".slnx" or ".slnf";

    /// <summary>The projects of a solution, or of a folder: those of its solutions, or else all in and below it.</summary>
    /// <exception cref="UsageException">A file cannot be read.</exception>
    public static string[] ProjectsIn(string path)
    {
        try
        {
            return !Directory.Exists(path) ? [.. ListedIn(path).Where(ProjectBuild.IsProject)]
                : In(path) is [_, ..] solutions ? [.. solutions.SelectMany(ProjectsIn).Distinct()] : [.. ProjectsBelow(path)];
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or XmlException or JsonException or InvalidOperationException)
        {
            throw new UsageException($"{path} cannot be read: {e.Message}", e);
        }
    }

    /// <summary>The nearest folder in or above that of a project that has a solution; null if there is none.</summary>
    public static string? FolderAbove(string path) =>
        Path.GetDirectoryName(path) is not { } folder ? null
        : Directory.Exists(folder) && In(folder) is not [] ? folder : FolderAbove(folder);

    private static string[] In(string folder) =>
    [
        .. Directory.GetFiles(folder, "*.sln*", new EnumerationOptions())
            .Where(static file => Path.GetExtension(file) is ".sln" or ".slnx").Order(StringComparer.Ordinal),
    ];

    private static IEnumerable<string> ListedIn(string solution)
    {
        static string Beside(string file, string path) => Path.GetFullPath(path.Replace('\\', '/'), Path.GetDirectoryName(file)!);

        string text = File.ReadAllText(solution);
        switch (Path.GetExtension(solution))
        {
            case ".slnx":
                return XDocument.Parse(text).Descendants("Project").Attributes("Path").Select(path => Beside(solution, path.Value));
            case ".slnf":
                var lenient = new JsonDocumentOptions { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip };
                JsonNode? filter = JsonNode.Parse(text, documentOptions: lenient)?["solution"];
                return (filter?["projects"] as JsonArray ?? []).Select(path => Beside(Beside(solution, $"{filter!["path"]}"), $"{path}"));
            default:
                return Entry().Matches(text).Select(entry => Beside(solution, entry.Groups[1].Value));
        }
    }

    private static IEnumerable<string> ProjectsBelow(string folder) => Directory.GetFiles(folder).Where(ProjectBuild.IsProject)
        .Concat(new DirectoryInfo(folder).GetDirectories("*", new EnumerationOptions())
            .Where(static below => below is { LinkTarget: null, Name: not ("bin" or "obj" or "node_modules") })
            .SelectMany(static below => ProjectsBelow(below.FullName)))
        .Order(StringComparer.Ordinal);

    [GeneratedRegex("""^Project\("[^"]*"\)\s*=\s*"[^"]*"\s*,\s*"([^"]*)""", RegexOptions.Multiline)]
    private static partial Regex Entry();
}
