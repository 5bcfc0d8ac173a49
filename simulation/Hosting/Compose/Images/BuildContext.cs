using System.IO.Enumeration;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Programs;

namespace SimGraph.Hosting.Compose;

/// <summary>Finds the project of an image among the files of its build context.</summary>
/// <param name="folder">The full path of the context.</param>
/// <param name="input">Limits the search.</param>
/// <param name="line">The place that names the context.</param>
internal sealed partial class BuildContext(string folder, ComposeInput input, SourceLine line)
{
    private const int DepthMax = 10;
    private const int ProjectBytesMax = 1 << 20;
    private const int EntriesMax = 500_000;

    private string[] Files => field ??= Search();

    /// <summary>The projects in the folder itself, or else its built programs, or else its C# files.</summary>
    public string[] OwnPrograms()
    {
        string[] files = [.. Directory.GetFiles(folder, "*", new EnumerationOptions()).Order(StringComparer.Ordinal)];
        IEnumerable<string>[] kinds =
        [
            files.Where(ProjectBuild.IsProject),
            files.Where(IsConfiguration).Select(AssemblyOf).Where(File.Exists),
            files.Where(static file => Path.GetExtension(file) == ".cs"),
        ];
        return kinds.Select(static kind => kind.ToArray()).FirstOrDefault(static kind => kind.Length > 0) ?? [];
    }

    /// <summary>Returns the best matches for the name of an assembly: its projects, or else the built assemblies.</summary>
    /// <param name="name">The name without an extension.</param>
    /// <param name="built">The paths in the container that the Dockerfile builds.</param>
    /// <param name="dockerfile">The path of the Dockerfile, which is usually next to its project.</param>
    public string[] FindAssembly(string name, IReadOnlyList<string> built, string dockerfile)
    {
        bool IsNamed(string? other) => string.Equals(other, name, StringComparison.OrdinalIgnoreCase);
        string[] projects = [.. Files.Where(ProjectBuild.IsProject)];
        IEnumerable<string>[] kinds =
        [
            projects.Where(project => IsNamed(AssemblyNameOf(project) ?? Path.GetFileNameWithoutExtension(project))),
            Files.Where(IsConfiguration).Select(AssemblyOf).Where(file => IsNamed(Path.GetFileNameWithoutExtension(file)) && File.Exists(file)),
        ];
        string[] found = kinds.Select(static kind => kind.ToArray()).FirstOrDefault(static kind => kind.Length > 0) ?? [];
        return Best(found, built, dockerfile);
    }

    /// <summary>Returns the projects that best match the path of a project or its folder in the container.</summary>
    public string[] FindProject(string path, string dockerfile)
    {
        string[] matches = [.. Files.Where(file => ProjectBuild.IsProject(file) && Similarity(file, path) > 0)];
        return matches.Length > 0 || ProjectBuild.IsProject(path) ? Best(matches, [path], dockerfile)
            : [.. OwnPrograms().Where(ProjectBuild.IsProject)];
    }

    private static string[] Best(string[] files, IReadOnlyList<string> built, string dockerfile) => files
        .GroupBy(file => (
            built.Select(path => Similarity(file, path)).DefaultIfEmpty().Max(),
            file.AsSpan().CommonPrefixLength(dockerfile) > file.LastIndexOf('/') ? file.LastIndexOf('/') : 0))
        .MaxBy(static group => group.Key)?.ToArray() ?? [];

    /// <summary>The number of names with which both paths end.</summary>
    private static int Similarity(string project, string built) =>
        Enumerable.Reverse((ProjectBuild.IsProject(built) ? project : Path.GetDirectoryName(project)!).Split('/'))
            .Zip(Enumerable.Reverse(built.Split('/')), StringComparer.OrdinalIgnoreCase.Equals).TakeWhile(static isEqual => isEqual).Count();

    private static bool IsConfiguration(string file) => file.EndsWith(ProgramFiles.Configuration, StringComparison.Ordinal);

    private static string AssemblyOf(string configuration) => $"{configuration[..^ProgramFiles.Configuration.Length]}.dll";

    private static string? AssemblyNameOf(string project) =>
        new FileInfo(project) is { Exists: true, Length: > 0 and < ProjectBytesMax }
        && AssemblyName().Match(File.ReadAllText(project)) is { Success: true } match ? match.Groups[1].Value : null;

    private string[] Search()
    {
        int entries = 0;
        var options = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = DepthMax };
        var files = new FileSystemEnumerable<string>(folder, static (ref entry) => entry.ToFullPath(), options)
        {
            ShouldIncludePredicate = (ref entry) => ++entries > EntriesMax
                ? throw line.Error($"the build context {SourceLine.Shorten(folder)} has more than {EntriesMax} files; name the project instead")
                : (entry.FileName.EndsWith("proj") || entry.FileName.EndsWith(ProgramFiles.Configuration)) && !entry.IsDirectory,
            ShouldRecursePredicate = static (ref entry) =>
                entry.FileName is not ("obj" or "node_modules") && !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };
        string[] found = [.. files.Order(StringComparer.Ordinal)];
        input.Charge(entries, line);
        return found;
    }

    [GeneratedRegex(@"<AssemblyName>\s*([^<$\s]+)\s*</AssemblyName>")]
    private static partial Regex AssemblyName();
}
