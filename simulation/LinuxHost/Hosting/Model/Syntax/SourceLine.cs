namespace SimGraph.Hosting.Model.Syntax;

/// <summary>A place in a Compose file, a Dockerfile or a file of variables.</summary>
/// <param name="File">The full path of the file.</param>
/// <param name="Folder">The folder to which relative paths at this place refer.</param>
/// <param name="Number">The line, from 1; 0 for the whole file.</param>
internal sealed record SourceLine(string File, string Folder, int Number = 1)
{
    /// <summary>Returns a path relative to the working folder if it is inside that folder.</summary>
    public static string Shorten(string path) =>
        Path.GetRelativePath(Environment.CurrentDirectory, path) is var relative && !relative.StartsWith("..", StringComparison.Ordinal)
            ? relative : path;

    public UsageException Error(string message) => new($"{this}: {message}");

    public string FullPathOf(string path)
    {
        if (path is "~" or ['~', '/', ..])
        {
            path = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile) + path[1..];
        }

        // Files that were written on Windows use backslashes.
        return path.Contains('\0', StringComparison.Ordinal) ? throw Error("a path contains a null character")
            : Path.TrimEndingDirectorySeparator(Path.GetFullPath(path.Replace('\\', '/'), Folder));
    }

    public override string ToString() => Number == 0 ? Shorten(File) : $"{Shorten(File)}:{Number}";
}
