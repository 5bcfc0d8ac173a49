using SimGraph.Runtime.Disk;

namespace SimGraph.Posix.Files;

/// <summary>Translates between real paths and those that a program sees.</summary>
/// <param name="mounts">Each mount comes before those that contain it.</param>
internal sealed class FolderMounts(params FolderMount[] mounts)
{
    public static FolderMounts None { get; } = new();

    public IReadOnlyList<FolderMount> All => mounts;

    /// <summary>Whether the program receives real paths, because it passes them to code that is not simulated.</summary>
    public bool ShowsRealPaths { get; init; }

    public FolderMount? Find(string place) => Array.Find(mounts, mount => MachineFiles.IsWithin(place, mount.Place));

    /// <summary>Returns the place at which a full real path appears.</summary>
    public string PlaceOf(string real)
    {
        string place = MachineFiles.Encode(real.Trim('/'));
        return Array.Find(mounts, mount => MachineFiles.IsWithin(place, mount.Source)) is { } found
            ? $"{found.Place}/{place[found.Source.Length..].TrimStart('/')}".Trim('/') : place;
    }

    /// <summary>Returns a full real path as the program receives it.</summary>
    public string Show(string real) => ShowsRealPaths ? real : MachineFiles.Decode($"/{PlaceOf(real)}");

    /// <summary>Returns the place at which a path continues when it reaches a mounted real folder; null for other places.</summary>
    public string? Redirect(string place) => Array.Find(mounts, mount => mount.RedirectsSource && mount.Source == place)?.Place;

    public string ParentOf(string place) =>
        DiskPath.DirectoryOf(Array.Find(mounts, mount => mount.KeepsParent && mount.Place == place)?.Source ?? place);

    /// <summary>Returns the real form of a full path that leaves its mount through "..", and null for any other path.</summary>
    public string? Leave(string path)
    {
        string place = path.TrimStart('/');
        if (Find(place) is not { KeepsParent: true } mount)
        {
            return null;
        }

        int depth = 0;
        foreach (string name in place[mount.Place.Length..].Split('/').Where(static name => name is not ("" or ".")))
        {
            depth += name == ".." ? -1 : 1;
            if (depth < 0)
            {
                return mount.RealPathOf(place);
            }
        }

        return null;
    }
}
