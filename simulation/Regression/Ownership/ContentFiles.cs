namespace SimGraph.Regression.Ownership;

/// <summary>Lists what an application finds below a folder, also through symbolic links.</summary>
internal static class ContentFiles
{
    private const int EntriesMax = 100_000;

    // The folders of tools may be huge, and change while a test runs.
    private static readonly string[] OfBuild = ["bin", "obj", "TestResults"], OfTools = [".git", ".vs", ".idea", "node_modules"];

    /// <summary>Returns each path with its file or folder. That is the target of a link. The folders of tools appear empty.</summary>
    public static List<(string Path, FileSystemInfo Target)> In(string root)
    {
        List<(string Path, FileSystemInfo Target)> entries = [];
        if (TargetOf(new DirectoryInfo(root)) is DirectoryInfo top)
        {
            Add(root, top, []);
        }

        return entries;

        void Add(string path, DirectoryInfo folder, string[] ancestors)
        {
            foreach (FileSystemInfo entry in EntriesOf(folder))
            {
                // A link to an enclosing folder would never end.
                if (TargetOf(entry) is not { } target || ancestors.Append(folder.FullName).Any(one => Contains(target.FullName, one)))
                {
                    continue;
                }

                if (entries.Count == EntriesMax)
                {
                    throw new InconclusiveException($"The content root {root} has more than {EntriesMax} files.");
                }

                entries.Add((Path.Join(path, entry.Name), target));
                bool isSkipped = OfTools.Contains(entry.Name) || (ancestors is [] && OfBuild.Contains(entry.Name));
                if (target is DirectoryInfo inner && !isSkipped)
                {
                    Add(Path.Join(path, entry.Name), inner, [.. ancestors, folder.FullName]);
                }
            }
        }
    }

    /// <summary>Whether a full path is a folder, or lies below it.</summary>
    public static bool Contains(string folder, string path) => Path.GetRelativePath(folder, path) is var relative
        && !Path.IsPathRooted(relative) && relative.Split(Path.DirectorySeparatorChar)[0] != "..";

    public static bool IsOutputFolder(string folder) => Path.GetRelativePath(AppContext.BaseDirectory, folder) == ".";

    private static FileSystemInfo[] EntriesOf(DirectoryInfo folder)
    {
        try
        {
            return folder.GetFileSystemInfos();
        }
        catch (Exception failure) when (failure is DirectoryNotFoundException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static FileSystemInfo? TargetOf(FileSystemInfo entry)
    {
        try
        {
            FileSystemInfo? target = entry.LinkTarget is null ? entry : entry.ResolveLinkTarget(returnFinalTarget: true);
            return target is { Exists: true } ? target : null;
        }
        catch (IOException)
        {
            // The links form a cycle.
            return null;
        }
    }
}
