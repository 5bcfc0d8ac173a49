// The owner keeps a file in the folder open. The system releases that lock when the process ends, however it ends, so the next process can
// tell an abandoned folder from one that is in use.

namespace SimGraph.Hosting.Model.Cache;

/// <summary>A temporary folder. If its process is killed, the next one that creates a sibling removes it.</summary>
internal sealed class ScratchFolder : IDisposable
{
    private const string TemporaryPrefix = "simgraph-scratch-";
    private const string OwnerFile = "owner";

    private readonly string _root;
    private readonly FileStream _owner;

    private ScratchFolder(string root)
    {
        _root = root;
        var owner = new FileInfo(Path.Join(root, OwnerFile));
        _owner = owner.Open(FileMode.CreateNew, FileAccess.Write, FileShare.None);

        // A length says that the file has been locked. Some file systems have no locks.
        if (!IsUnused(owner))
        {
            _owner.SetLength(1);
        }

        FullName = Directory.CreateDirectory(Path.Join(root, "files")).FullName;
    }

    /// <summary>An empty folder, which the owner may also move away.</summary>
    public string FullName { get; }

    /// <summary>Creates one in the system's temporary folder, which only this user can read.</summary>
    public static ScratchFolder Create()
    {
        RemoveAbandoned(Path.GetTempPath(), TemporaryPrefix);
        return new ScratchFolder(Directory.CreateTempSubdirectory(TemporaryPrefix).FullName);
    }

    /// <summary>Creates one on the file system of a cache entry.</summary>
    public static ScratchFolder Beside(string entry)
    {
        RemoveAbandonedIn(Path.GetDirectoryName(entry)!);
        return new ScratchFolder(Directory.CreateDirectory(CacheFiles.Temporary(entry)).FullName);
    }

    /// <summary>Removes what killed processes have left in one part of the cache.</summary>
    public static void RemoveAbandonedIn(string cache) => RemoveAbandoned(cache, CacheFiles.TemporaryPrefix);

    public void Dispose()
    {
        CacheFiles.Try(() => Directory.Delete(FullName, recursive: true));
        _owner.Dispose();
        CacheFiles.Try(() => Directory.Delete(_root, recursive: true));
    }

    private static void RemoveAbandoned(string parent, string prefix) => CacheFiles.Try(() =>
    {
        foreach (DirectoryInfo folder in new DirectoryInfo(parent).GetDirectories($"{prefix}*"))
        {
            var owner = new FileInfo(Path.Join(folder.FullName, OwnerFile));
            if (folder.LinkTarget is null && owner is { Exists: true, Length: > 0, LinkTarget: null } && IsUnused(owner))
            {
                CacheFiles.Try(() => folder.Delete(recursive: true));
            }
        }
    });

    private static bool IsUnused(FileInfo owner) => CacheFiles.Try(() => CacheFiles.LockUnused(owner.FullName).Dispose());
}
