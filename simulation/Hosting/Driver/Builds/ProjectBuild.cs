using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Builds a project file or a single C# file with the .NET SDK, in the configuration in which programs are shipped.</summary>
internal static class ProjectBuild
{
    public static bool IsProject(string path) => Path.GetExtension(path) is ".csproj" or ".fsproj" or ".vbproj";

    public static bool IsSourceFile(string path) => Path.GetExtension(path) == ".cs";

    /// <summary>Returns the path of the built assembly.</summary>
    /// <exception cref="FormatException">The project does not build.</exception>
    public static string Run(string project, CancellationToken cancellation, string? framework = null)
    {
        string[] arguments =
        [
            "build", project, "--configuration", "Release", "--disable-build-servers", "-target:Build",
            "-getProperty:TargetPath", "-getProperty:TargetFrameworks", .. framework is null ? [] : (string[])["--framework", framework],
        ];
        (int code, string output, string error) =
            ToolProcess.Run(ToolProcess.Dotnet, arguments, Path.GetDirectoryName(project)!, cancellation);
        JsonNode? properties = JsonIn(output)?["Properties"];
        if (framework is null && (string?)properties?["TargetFrameworks"] is [_, ..] frameworks && Newest(frameworks) is { } newest)
        {
            return Run(project, cancellation, newest);
        }

        return code == 0 && (string?)properties?["TargetPath"] is [_, ..] assembly ? assembly
            : throw new FormatException(string.Join(
                "\n  ", ToolProcess.ErrorsIn(properties is null ? $"{error}\n{output}" : error).Prepend($"{project} does not build:")));
    }

    /// <summary>The newest of the target frameworks that this runtime can run; null if there is none.</summary>
    public static string? Newest(string frameworks) => frameworks
        .Split(';', StringSplitOptions.TrimEntries)
        .Where(static name => VersionOf(name)?.Major <= Environment.Version.Major)
        .MaxBy(VersionOf);

    private static Version? VersionOf(string framework) =>
        framework is ['n', 'e', 't', .. var number] && Version.TryParse(number, out Version? version) ? version : null;

    /// <summary>The result of an MSBuild query; null if the output has none.</summary>
    public static JsonNode? JsonIn(string output)
    {
        try
        {
            int start = output.IndexOf('{', StringComparison.Ordinal);
            return start >= 0 ? JsonNode.Parse(output[start..]) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
