using System.IO.Enumeration;
using System.Runtime.CompilerServices;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Lists the folders of a machine's disk for <c>Directory</c> and <c>DirectoryInfo</c>.</summary>
internal static class ListingDetours
{
    private const int OfFiles = 1, OfFolders = 2;

    [Replaces("System.IO.Directory", "InternalEnumeratePaths")]
    private static IEnumerable<string> List(string path, string pattern, int kinds, EnumerationOptions options) =>
        Search(path, pattern, kinds, options).Select(static entry => entry.Path);

    [Replaces("System.IO.DirectoryInfo", "InternalEnumerateInfos")]
    private static IEnumerable<FileSystemInfo> List(
        DirectoryInfo folder, string path, string pattern, int kinds, EnumerationOptions options)
    {
        // The callers cast the result to a sequence of their own type.
        IEnumerable<FileSystemInfo> found = Search(path, pattern, kinds, options).Select(static entry =>
        {
            FileSystemInfo info = entry.IsFolder ? new DirectoryInfo(entry.Path) : new FileInfo(entry.Path);
            if (Path.GetFileName(entry.Path) is ("." or "..") and var name)
            {
                // The public constructors remove these names.
                RuntimeMembers.Field(info.GetType(), "FullPath")
                    .SetValue(info, Path.Join(Path.GetFullPath(Path.GetDirectoryName(entry.Path)!), name));
                RuntimeMembers.Field(info.GetType(), "_name").SetValue(info, name);
            }

            AttributeDetours.Refresh(info);
            return info;
        });
        return kinds == OfFiles ? found.Cast<FileInfo>() : kinds == OfFolders ? found.Cast<DirectoryInfo>() : found;
    }

    // A missing folder is reported at once, but each enumeration reads the entries again.
    private static IEnumerable<(string Path, bool IsFolder)> Search(string path, string pattern, int kinds, EnumerationOptions options)
    {
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(pattern);
        NormalizeInputs(null, ref path, ref pattern, options.MatchType);
        string full = Path.GetFullPath(path);
        bool ignoresCase = options.MatchCasing == MatchCasing.CaseInsensitive;
        bool Matches(ReadOnlySpan<char> name) => options.MatchType == MatchType.Simple
            ? FileSystemName.MatchesSimpleExpression(pattern, name, ignoresCase)
            : FileSystemName.MatchesWin32Expression(pattern, name, ignoresCase);
        return PathCalls.OpenFolder(full, out _) is var error and not 0 ? throw FileCalls.ExceptionOfFolder(error, full)
            : Walk(full, options)
                .Where(entry => (kinds & (entry.IsFolder ? OfFolders : OfFiles)) != 0 && Matches(Path.GetFileName(entry.Name)))
                .Select(entry => (Path.Join(path, entry.Name), entry.IsFolder));
    }

    private static IEnumerable<(string Name, bool IsFolder)> Walk(string root, EnumerationOptions options)
    {
        FileAttributes skipped = options.AttributesToSkip
            & (FileAttributes.Directory | FileAttributes.ReparsePoint | FileAttributes.Hidden | FileAttributes.ReadOnly);
        var folders = new Queue<(string Name, int Depth)>([(string.Empty, 0)]);
        while (folders.TryDequeue(out (string Name, int Depth) folder))
        {
            foreach ((string name, int type) in EntriesOf(Path.Join(root, folder.Name), mayBeGone: folder.Depth > 0))
            {
                (string inner, bool isSpecial) = (Path.Join(folder.Name, name), name is "." or "..");
                bool isFolder = type == NodeStatus.Link ? FileCalls.IsFolder(Path.Join(root, inner)) : type == NodeStatus.Folder;
                if (isSpecial ? !options.ReturnSpecialDirectories : skipped != 0
                    && FileFacts.Of(Path.Join(root, inner)) is { Exists: true } facts && (facts.AttributesOf(name) & skipped) != 0)
                {
                    continue;
                }

                if (isFolder && !isSpecial && options.RecurseSubdirectories && folder.Depth < options.MaxRecursionDepth)
                {
                    folders.Enqueue((inner, folder.Depth + 1));
                }

                yield return (inner, isFolder);
            }
        }
    }

    private static List<(string Name, int Type)> EntriesOf(string path, bool mayBeGone) =>
        PathCalls.OpenFolder(path, out string place) switch
        {
            0 => PathCalls.ReadFolder(place),
            ErrorNumber.NoSuchFile or ErrorNumber.NotDirectory when mayBeGone => [],
            var error => throw FileCalls.ExceptionOfFolder(error, path),
        };

    // It checks a pattern, moves its folders to the path, and translates its wildcards.
    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern bool NormalizeInputs(
        [UnsafeAccessorType("System.IO.Enumeration.FileSystemEnumerableFactory")] object? type, ref string path, ref string pattern,
        MatchType kind);
}
