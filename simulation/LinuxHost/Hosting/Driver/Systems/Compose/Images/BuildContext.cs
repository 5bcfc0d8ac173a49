using System.IO.Enumeration;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>Finds the program of an image among the files of its build context. Several results are equally good.</summary>
/// <param name="path">The full path of the context. A file is a project or a program itself.</param>
/// <param name="input">Limits the search.</param>
/// <param name="line">The place that names the context.</param>
internal sealed partial class BuildContext(string path, ComposeInput input, SourceLine line)
{
    private const int DepthMax = 10;
    private const int ProjectBytesMax = 1 << 20;
    private const int EntriesMax = 500_000;

    private string[] Files => field ??= File.Exists(path) ? [] : Search();

    /// <summary>Returns the projects, or else the built assemblies, that a command names.</summary>
    public string[] FindProgram(StartCommand start, ContainerImage image)
    {
        if (File.Exists(path) || start is { Program: null, UsesDotnet: false })
        {
            return OwnPrograms();
        }

        if (start.IsProject)
        {
            return FindProject((line with { Folder = image.WorkingFolder }).FullPathOf(start.Program ?? "."), image);
        }

        string name = Path.GetFileName(start.Program!.Replace('\\', '/'));
        name = Path.GetExtension(name).ToLowerInvariant() is ".dll" or ".exe" ? Path.GetFileNameWithoutExtension(name) : name;
        bool IsNamed(string file) => name.Equals(AssemblyNameOf(file), StringComparison.OrdinalIgnoreCase);
        IEnumerable<string> sources = image.BuiltProjects.Where(ProjectBuild.IsSourceFile).Where(IsNamed).Take(1)
            .SelectMany(built => FindProject(built, image));
        string[] found = FirstKind(sources, Files.Where(ProjectBuild.IsProject).Where(IsNamed), AssembliesIn(Files).Where(IsNamed));
        return Best(found, image.BuiltProjects, image);
    }

    /// <summary>Returns the project that the image builds, if the command may start it under another name or from a script.</summary>
    public string[] GuessProgram(StartCommand start, ContainerImage image) =>
        !start.UsesDotnet && !(image.HasDotnet && (start.IsScript || start.Program is ['.', '/', ..])) ? []
        : image.BuiltProjects is [var built, ..] ? FindProject(built, image)
        : image.Base is null ? OwnPrograms() : [];

    public string[] FindRunnableProjects() => Array.FindAll(Files, static file => RunnableProject().IsMatch(ProjectTextOf(file)));

    public string? FindScript(string script, ContainerImage image) =>
        Best([.. Files.Where(file => Path.GetFileName(file) == Path.GetFileName(script))], [], image) is [var only] ? only : null;

    // Among equal matches, the project in or above the folder of the Dockerfile wins.
    private static string[] Best(string[] files, IReadOnlyList<string> built, ContainerImage image) => files
        .GroupBy(file => (
            built.Select(other => Similarity(file, other)).DefaultIfEmpty().Max(),
            file.AsSpan().CommonPrefixLength(image.Dockerfile) > file.LastIndexOf('/') ? file.LastIndexOf('/') : 0))
        .MaxBy(static group => group.Key)?.ToArray() ?? [];

    /// <summary>The number of names with which both paths end.</summary>
    private static int Similarity(string project, string built) =>
        Enumerable.Reverse((IsFile(built) ? project : Path.GetDirectoryName(project)!).Split('/'))
            .Zip(Enumerable.Reverse(built.Split('/')), StringComparer.OrdinalIgnoreCase.Equals).TakeWhile(static same => same).Count();

    private static bool IsFile(string built) => ProjectBuild.IsProject(built) || ProjectBuild.IsSourceFile(built);

    private static string[] FirstKind(params IEnumerable<string>[] kinds) =>
        kinds.Select(static kind => kind.ToArray()).FirstOrDefault(static kind => kind.Length > 0) ?? [];

    private static IEnumerable<string> AssembliesIn(string[] files) => files
        .Where(static file => file.EndsWith(ProgramFiles.Configuration, StringComparison.Ordinal))
        .Select(static file => $"{file[..^ProgramFiles.Configuration.Length]}.dll").Where(File.Exists);

    private static string AssemblyNameOf(string file) => AssemblyName().Match(ProjectTextOf(file)) is { Success: true } match
        ? match.Groups[1].Value : Path.GetFileNameWithoutExtension(file);

    private static string ProjectTextOf(string file)
    {
        try
        {
            bool isProject = ProjectBuild.IsProject(file) && new FileInfo(file).Length is > 0 and < ProjectBytesMax;
            return isProject ? File.ReadAllText(file) : string.Empty;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // If this project is the program, its build reports the problem.
            return string.Empty;
        }
    }

    private string[] OwnPrograms()
    {
        if (File.Exists(path))
        {
            return [path];
        }

        string[] files = [.. Directory.GetFiles(path, "*", new EnumerationOptions()).Order(StringComparer.Ordinal)];
        return FirstKind(files.Where(ProjectBuild.IsProject), AssembliesIn(files), files.Where(ProjectBuild.IsSourceFile));
    }

    /// <summary>Returns the projects that best match the path of a C# file, a project or its folder in the container.</summary>
    private string[] FindProject(string built, ContainerImage image)
    {
        string[] matches = [.. Files.Where(file => (IsFile(built) || ProjectBuild.IsProject(file)) && Similarity(file, built) > 0)];
        return matches.Length > 0 || IsFile(built) ? Best(matches, [built], image)
            : [.. OwnPrograms().Where(ProjectBuild.IsProject)];
    }

    private string[] Search()
    {
        int entries = 0;
        var options = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = DepthMax };
        var files = new FileSystemEnumerable<string>(path, static (ref entry) => entry.ToFullPath(), options)
        {
            ShouldIncludePredicate = (ref entry) => ++entries > EntriesMax
                ? throw line.Error($"the build context has more than {EntriesMax} files; name its project in 'replace' of 'x-simgraph'")
                : Path.GetExtension(entry.FileName) is ".csproj" or ".fsproj" or ".vbproj" or ".cs" or ".json" or ".sh"
                    && !entry.IsDirectory,
            ShouldRecursePredicate = static (ref entry) =>
                entry.FileName is not ("obj" or "node_modules") && !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };
        string[] found = [.. files.Order(StringComparer.Ordinal)];
        input.Charge(entries, line);
        return found;
    }

    [GeneratedRegex(@"Microsoft\.NET\.Sdk\.(?:Web|Worker)\b|<OutputType>\s*Exe", RegexOptions.IgnoreCase)]
    private static partial Regex RunnableProject();

    [GeneratedRegex(@"<AssemblyName>\s*([^<$\s]+)\s*</AssemblyName>")]
    private static partial Regex AssemblyName();
}
