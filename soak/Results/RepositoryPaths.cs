namespace SimGraph.Soak.Results;

/// <summary>Names files as a pull request does: from the root of their repository, with forward slashes.</summary>
/// <param name="workingFolder">Its repository is preferred to a submodule. Without a repository, it is the root.</param>
internal sealed class RepositoryPaths(string workingFolder)
{
    public string WorkingFolder => Of(workingFolder);

    /// <summary>A path that is below no root stays absolute.</summary>
    public string Of(string path)
    {
        string?[] roots = [RootOf(workingFolder), RootOf(path), workingFolder];
        return roots.OfType<string>()
            .Select(root => Path.GetRelativePath(root, path).Replace(Path.DirectorySeparatorChar, '/'))
            .FirstOrDefault(static relative => !relative.StartsWith("../", StringComparison.Ordinal), path);
    }

    // In a worktree or a submodule, .git is a file.
    private static string? RootOf(string? path) =>
        path is null || Path.Exists(Path.Join(path, ".git")) ? path : RootOf(Path.GetDirectoryName(path));
}
