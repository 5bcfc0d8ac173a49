namespace SimGraph.Hosting.Driver.Compose;

/// <summary>Finds the Compose files that the user means.</summary>
internal static class ComposeFiles
{
    private static readonly string[] Names = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

    private static readonly string[] OverrideNames =
        ["compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml"];

    /// <summary>Returns full paths. A folder stands for its files of the default names. The default is the working folder.</summary>
    public static string[] Find(IReadOnlyList<string> paths) => [.. (paths.Count == 0 ? ["."] : paths).SelectMany(FilesOf)];

    private static string[] FilesOf(string path)
    {
        if (string.IsNullOrEmpty(path) || path.Contains('\0', StringComparison.Ordinal))
        {
            throw new FormatException("the path of a Compose file is empty or invalid");
        }

        path = Path.GetFullPath(path);
        string? First(string[] names) => names.Select(name => Path.Join(path, name)).FirstOrDefault(File.Exists);
        return !Directory.Exists(path) ? [path] : (First(Names), First(OverrideNames)) switch
        {
            (null, _) => throw new FormatException($"the folder {path} has none of the files {string.Join(", ", Names)}"),
            (var file, null) => [file],
            var (file, changes) => [file, changes],
        };
    }
}
