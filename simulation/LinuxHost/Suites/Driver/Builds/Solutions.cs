using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml;
using Microsoft.VisualStudio.SolutionPersistence.Model;
using Microsoft.VisualStudio.SolutionPersistence.Serializer;
using SimGraph.Hosting.Driver.Builds;

namespace SimGraph.Hosting.Suites.Driver.Builds;

/// <summary>Lists the projects of solutions, solution filters and folders.</summary>
internal static class Solutions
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
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or XmlException or JsonException
            or InvalidOperationException or SolutionException or SolutionArgumentException)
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

        if (SolutionSerializers.GetSerializerByMoniker(solution) is { } serializer)
        {
#pragma warning disable VSTHRD002 // The library has no synchronous method, and the command has no synchronization context.
            SolutionModel model = serializer.OpenAsync(solution, CancellationToken.None).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
            return model.SolutionProjects.Select(project => Beside(solution, project.FilePath));
        }

        // The library does not read solution filters.
        var lenient = new JsonDocumentOptions { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip };
        JsonNode? filter = JsonNode.Parse(File.ReadAllText(solution), documentOptions: lenient)?["solution"];
        return (filter?["projects"] as JsonArray ?? []).Select(path => Beside(Beside(solution, $"{filter!["path"]}"), $"{path}"));
    }

    private static IEnumerable<string> ProjectsBelow(string folder) => Directory.GetFiles(folder).Where(ProjectBuild.IsProject)
        .Concat(new DirectoryInfo(folder).GetDirectories("*", new EnumerationOptions())
            .Where(static below => below is { LinkTarget: null, Name: not ("bin" or "obj" or "node_modules") })
            .SelectMany(static below => ProjectsBelow(below.FullName)))
        .Order(StringComparer.Ordinal);
}
