using SimGraph.Hosting.Model.Syntax;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>The names of an image while its layers are applied. It exists only in memory.</summary>
internal sealed class LayerTree
{
    public const string WhiteoutPrefix = ".wh.";

    private const string OpaqueMarker = ".wh..wh..opq";
    private const int ImpliedFolderMode = NodeStatus.Folder | 0b111_101_101;

    private int _numbers;

    public LayerTree() => Root = ImplyFolder();

    public ImageEntry Root { get; }

    public int NextNumber() => ++_numbers <= ImageLimits.Entries ? _numbers : throw ImageLimits.TooManyEntries();

    /// <summary>Follows no link: a layer that replaces a link by an opaque folder must not empty the link's target.</summary>
    public void ApplyWhiteout(string[] path)
    {
        ImageEntry? folder = path[..^1].Aggregate((ImageEntry?)Root, static (parent, name) => parent?.Children?.GetValueOrDefault(name));
        if (path[^1] == OpaqueMarker)
        {
            folder?.Children?.Clear();
        }
        else
        {
            folder?.Children?.Remove(path[^1][WhiteoutPrefix.Length..]);
        }
    }

    /// <summary>Replaces what is at a path; null removes it. A folder that replaces a folder keeps the content.</summary>
    public void Put(string[] path, ImageEntry? entry)
    {
        SortedList<string, ImageEntry> siblings = SiblingsOf(path);
        if (entry is null)
        {
            siblings.Remove(path[^1]);
            return;
        }

        siblings[path[^1]] = entry.Children is not null && siblings.GetValueOrDefault(path[^1]) is { Children: not null } folder
            ? folder with { Mode = entry.Mode, User = entry.User, Group = entry.Group, WrittenAt = entry.WrittenAt } : entry;
    }

    public void Link(string[] path, string[] target) => Put(
        path,
        target is [.., var name] && SiblingsOf(target).GetValueOrDefault(name) is { Children: null } entry ? entry
            : throw Malformed(path, $"is a hard link to {Spelling.Quote(string.Join('/', target))}, which is not a file of the image"));

    /// <summary>The numbers of the entries that have a name.</summary>
    public HashSet<int> ListNumbers()
    {
        static IEnumerable<int> Within(ImageEntry entry) => (entry.Children?.Values ?? []).SelectMany(Within).Append(entry.Number);
        return [.. Within(Root)];
    }

    private static InvalidDataException Malformed(string[] path, string problem) =>
        new($"the entry {Spelling.Quote(string.Join('/', path))} {problem}");

    private ImageEntry ImplyFolder() => new(NextNumber(), ImpliedFolderMode, User: 0, Group: 0, LowerFiles.Installed, Length: 0, null);

    // A layer may write to /lib, which an earlier one has made a link to /usr/lib.
    private SortedList<string, ImageEntry> SiblingsOf(string[] path)
    {
        List<SortedList<string, ImageEntry>> folders = [Root.Children!];
        int links = 0;
        Array.ForEach(path[..^1], Enter);
        return folders[^1];

        void Enter(string name)
        {
            // As on Linux, the root is its own parent.
            if (name == ".." && folders.Count > 1)
            {
                folders.RemoveAt(folders.Count - 1);
            }
            else if (name is not ("" or "." or ".."))
            {
                Follow(folders[^1].GetValueOrDefault(name) ?? (folders[^1][name] = ImplyFolder()));
            }
        }

        void Follow(ImageEntry entry)
        {
            if (folders.Count > ImageLimits.FolderDepth || links > ImageLimits.Links)
            {
                throw Malformed(path, $"is below more than {ImageLimits.FolderDepth} folders or {ImageLimits.Links} links");
            }

            if (entry.Link is not { } target)
            {
                folders.Add(entry.Children ?? throw Malformed(path, "is below a file"));
                return;
            }

            links++;
            folders = target.StartsWith('/') ? [Root.Children!] : folders;
            Array.ForEach(target.Split('/'), Enter);
        }
    }
}
