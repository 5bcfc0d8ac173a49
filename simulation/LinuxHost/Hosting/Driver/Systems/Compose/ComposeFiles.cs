using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose.Documents;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Finds the Compose files that the user means.</summary>
/// <param name="input">Reads <c>.env</c>.</param>
/// <param name="process">The environment variables of the process.</param>
/// <param name="variableFiles">The files to read instead of <c>.env</c>.</param>
internal sealed class ComposeFiles(ComposeInput input, Func<string, string?> process, ComposeNode? variableFiles = null)
{
    private const string ListVariable = "COMPOSE_FILE";

    private static readonly string[] Names = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

    private static readonly string[] OverrideNames =
        ["compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml"];

    public static bool ExistIn(string folder) => Names.Any(name => File.Exists(Path.Join(folder, name)));

    /// <summary>Returns full paths. The override file of an AppHost applies once, even if it is also named.</summary>
    public string[] Find(IEnumerable<string> paths)
    {
        string[] files = [.. paths.SelectMany(Find)];
        return files.Any(AppHost.IsProgram) ? [.. files.SelectMany(AppHost.WithSettings).Distinct()] : files;
    }

    /// <summary>Returns full paths. A folder stands for the files that Compose would use there, or else for its AppHost.</summary>
    public string[] Find(string path)
    {
        if (string.IsNullOrEmpty(path) || path.Contains('\0', StringComparison.Ordinal))
        {
            throw new UsageException("the path of a Compose file is empty or invalid");
        }

        path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        return Directory.Exists(path) ? ListedIn(path) ?? DefaultsIn(path) : [path];
    }

    /// <summary>The variables of the process, and then those of a folder's <c>.env</c>.</summary>
    public Func<string, string?> VariablesAt(string path)
    {
        // The process's list describes its working folder, and not another one that the user names.
        string folder = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        var project = new ComposeProject(
            input, folder, name => name == ListVariable && folder != Environment.CurrentDirectory ? null : process(name), variableFiles);
        return name => project.Variables[name];
    }

    private static string[] DefaultsIn(string folder)
    {
        string? First(string[] names) => names.Select(name => Path.Join(folder, name)).FirstOrDefault(File.Exists);
        return (First(Names), First(OverrideNames)) switch
        {
            (null, _) when AppHost.FindIn(folder) is { } project => [project],
            (null, _) => throw new UsageException(
                $"the folder {folder} has none of the files {string.Join(", ", Names)}, and no Aspire AppHost"),
            (var file, null) => [file],
            var (file, changes) => [file, changes],
        };
    }

    private string[]? ListedIn(string folder)
    {
        Func<string, string?> variables = VariablesAt(folder);
        string separator = variables("COMPOSE_PATH_SEPARATOR") is [_, ..] chosen ? chosen : $"{Path.PathSeparator}";
        if (variables(ListVariable)?.Split(separator, StringSplitOptions.RemoveEmptyEntries) is not [_, ..] names)
        {
            return null;
        }

        string[] files = [.. names.Select(new SourceLine(ListVariable, folder).FullPathOf)];
        return Array.Find(files, static file => !File.Exists(file)) is { } missing
            ? throw new UsageException($"there is no file {SourceLine.Shorten(missing)}, which {ListVariable} names") : files;
    }
}
