using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Finds and builds the test projects of a solution, a folder or a project.</summary>
/// <param name="progress">Receives a message before each build, and about each project that cannot run here.</param>
internal sealed partial class TestProjects(Action<string> progress)
{
    private const string Forms = "pass a test project, a solution, a folder with one of them, or a built test assembly";

    private static readonly string[] Frameworks = ["xunit", "NUnit", "MSTest", "TUnit", "Microsoft.NET.Test.Sdk"];

    private readonly List<SkippedProject> _skipped = [];

    /// <summary>The projects that <see cref="Build"/> has left out, although they have or may have tests.</summary>
    public IReadOnlyList<SkippedProject> Skipped => [.. _skipped.Distinct()];

    /// <summary>Returns each test assembly once, with the full path of its project, or its own if it was passed directly.</summary>
    /// <exception cref="FormatException">A path has no tests, or a project does not build.</exception>
    public IReadOnlyList<(string Source, string Assembly)> Build(IEnumerable<string> paths, CancellationToken cancellation)
    {
        string[] sources = [.. paths.SelectMany(path => Find(path, cancellation)).Distinct()];
        return [.. sources.Select(source => (source, AssemblyOf(source, cancellation))).DistinctBy(static built => built.Item2)];
    }

    /// <summary>The projects of a solution, or of a folder: those of its only solution, or else all in and below it.</summary>
    /// <exception cref="FormatException">The folder has several solutions.</exception>
    internal static IEnumerable<string> ProjectsIn(string path)
    {
        if (!Directory.Exists(path))
        {
            IEnumerable<string?> listed = Path.GetExtension(path) == ".slnx"
                ? XDocument.Load(path).Descendants("Project").Select(static project => (string?)project.Attribute("Path"))
                : SolutionEntry().Matches(File.ReadAllText(path)).Select(static entry => entry.Groups[1].Value);
            return listed.OfType<string>().Where(ProjectBuild.IsProject)
                .Select(project => Path.GetFullPath(project.Replace('\\', '/'), Path.GetDirectoryName(path)!));
        }

        return Directory.GetFiles(path).Where(IsSolution).Order(StringComparer.Ordinal).ToArray() switch
        {
            [] => ProjectsBelow(path),
            [var only] => ProjectsIn(only),
            var several => throw new FormatException(
                $"there are several solutions in {path}; pass one of them: {string.Join(", ", several.Select(Path.GetFileName))}"),
        };
    }

    /// <summary>Finds the cause in the output of the SDK, which mentions a missing version only after general advice.</summary>
    internal static string? ReasonIn(string output) => MissingSdk().Match(output) is { Success: true, Groups: var parts }
        ? $"{parts[2].Value.Trim()} requires the .NET SDK {parts[1]}, which is not installed"
        : ToolProcess.ErrorsIn(output).FirstOrDefault();

    [GeneratedRegex(@"Requested SDK version: (\S+)\s+global\.json file: (.+)")]
    private static partial Regex MissingSdk();

    private static bool IsSolution(string path) => Path.GetExtension(path) is ".sln" or ".slnx";

    private static IEnumerable<string> ProjectsBelow(string folder) => Directory.GetFiles(folder).Where(ProjectBuild.IsProject)
        .Concat(new DirectoryInfo(folder).GetDirectories("*", new EnumerationOptions())
            .Where(static below => below is { LinkTarget: null, Name: not ("bin" or "obj" or "node_modules") })
            .SelectMany(static below => ProjectsBelow(below.FullName)))
        .Order(StringComparer.Ordinal);

    [GeneratedRegex("""^Project\("[^"]*"\)\s*=\s*"[^"]*"\s*,\s*"([^"]*)""", RegexOptions.Multiline)]
    private static partial Regex SolutionEntry();

    private string[] Find(string path, CancellationToken cancellation)
    {
        if (!Path.Exists(path))
        {
            throw new FormatException($"there is no file or folder '{path}'; {Forms}");
        }

        path = Path.GetFullPath(path);
        try
        {
            if (File.Exists(path) && !IsSolution(path))
            {
                return ProjectBuild.IsProject(path) || ProgramFiles.HeaderOf(path) is not null ? [path]
                    : throw new FormatException($"{path} is neither a project nor a .NET assembly; {Forms}");
            }

            return ProjectsIn(path).Where(project => HasTests(project, cancellation)).ToArray() is [_, ..] projects ? projects
                : throw new FormatException($"there is no test project in {path}{(_skipped is [] ? null : " that can run")}; {Forms}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or XmlException)
        {
            throw new FormatException($"{path} cannot be read: {e.Message}", e);
        }
    }

    /// <summary>Evaluates the project, because shared files often add the packages. That needs no restore.</summary>
    private bool HasTests(string project, CancellationToken cancellation)
    {
        string[] arguments =
        [
            "msbuild", project, "-nodeReuse:false", "-property:Configuration=Release", "-getItem:PackageReference",
            "-getProperty:IsTestProject,UsingMSTestSdk,TargetFramework,TargetFrameworks",
        ];
        (int code, string output, string error) =
            ToolProcess.Run(ToolProcess.Dotnet, arguments, Path.GetDirectoryName(project)!, cancellation);
        if (code != 0 || ProjectBuild.JsonIn(output) is not { } evaluated)
        {
            Skip(project, $"it cannot be loaded: {ReasonIn($"{error}\n{output}")}");
            return false;
        }

        string Property(string name) => (string?)evaluated["Properties"]?[name] ?? string.Empty;
        bool hasTests = bool.TryParse(Property("IsTestProject"), out bool declared) ? declared
            : Property("UsingMSTestSdk").Length > 0 || (evaluated["Items"]?["PackageReference"] as JsonArray ?? [])
                .Any(static package => IsFramework((string?)package?["Identity"] ?? string.Empty));
        string targets = $"{Property("TargetFramework")};{Property("TargetFrameworks")}";
        if (hasTests && ProjectBuild.Newest(targets) is null)
        {
            Skip(project, $".NET {Environment.Version.Major} on Linux cannot run {targets.Trim(';')}");
            return false;
        }

        return hasTests;
    }

    private void Skip(string project, string reason)
    {
        progress($"Skipping {project}: {reason}");
        _skipped.Add(new SkippedProject(Path.GetFileNameWithoutExtension(project), reason));
    }

    // Libraries of test utilities refer to parts of a framework, such as xunit.assert, and have no tests.
    private static bool IsFramework(string package) => Frameworks.Contains(package, StringComparer.OrdinalIgnoreCase)
        || package.Equals("xunit.v3", StringComparison.OrdinalIgnoreCase)
        || package.StartsWith("xunit.v3.mtp", StringComparison.OrdinalIgnoreCase)
        || package.EndsWith("TestAdapter", StringComparison.OrdinalIgnoreCase);

    private string AssemblyOf(string source, CancellationToken cancellation)
    {
        if (!ProjectBuild.IsProject(source))
        {
            return source;
        }

        progress($"Building {source}");
        return ProjectBuild.Run(source, cancellation);
    }
}
