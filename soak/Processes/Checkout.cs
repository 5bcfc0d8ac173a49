namespace SimGraph.Soak.Processes;

/// <summary>The working tree that the command is run in.</summary>
internal sealed record Checkout(string Root)
{
    public const string Mark = "SimGraph.sln";

    private static readonly TimeSpan ListTimeout = TimeSpan.FromMinutes(1);

    public string PlantedFolder => PlantedFolderIn(Root);

    /// <summary>Searches a folder and its ancestors.</summary>
    /// <exception cref="UsageException">The folder is not in a checkout.</exception>
    public static Checkout Find(string start) =>
        TryFind(start) ?? throw new UsageException($"this needs a checkout of SimGraph: there is no {Mark} in {start} or above it; run "
            + "this command in a clone of the repository");

    /// <summary>Searches a folder and its ancestors; returns null if there is no checkout.</summary>
    public static Checkout? TryFind(string start)
    {
        for (DirectoryInfo? folder = new(start); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, Mark)))
            {
                return new Checkout(folder.FullName);
            }
        }

        return null;
    }

    public static string PlantedFolderIn(string root) => Path.Combine(root, "properties", "planted");

    /// <summary>The paths, relative to the root, of tracked files and of untracked files that are not ignored.</summary>
    /// <exception cref="UsageException">Git is missing, or the folder is not a repository.</exception>
    public async Task<IReadOnlyList<string>> FilesAsync(CancellationToken cancellation)
    {
        ChildResult listed = await ChildProcess.RunAsync(
            new ChildCommand("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], Root, ListTimeout), cancellation);
        return listed.Succeeded
            ? string.Join('\n', listed.Out).Split('\0', StringSplitOptions.RemoveEmptyEntries)
            : throw new UsageException($"the files of {Root} cannot be listed: {listed.Explanation}");
    }
}
