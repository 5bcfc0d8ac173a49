// A folder is filled under a temporary name and then renamed. A process that uses it keeps its manifest open, which prevents its removal.
// The modification time of the folder records its last use.

using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Model.Cache;

/// <summary>Folders that are expensive to make, whose names end with a hash of their inputs. Several processes may share them.</summary>
internal static partial class CachedFolder
{
    /// <summary>After this time, a folder without a manifest is neither being filled nor used by an older version.</summary>
    private static readonly TimeSpan AbandonedAge = TimeSpan.FromDays(1);

    // The path of a folder becomes part of plans and commands, so it is in use until this process ends.
    private static readonly Dictionary<string, FileStream> OpenManifests = new(StringComparer.Ordinal);

    /// <summary>Returns whether the folder exists and is undamaged. If so, no process removes it while this one runs.</summary>
    public static bool TryUse(string folder)
    {
        bool isIntact = false;
        CacheFiles.Try(() =>
        {
            KeepOpen(FolderManifest.PathIn(folder));
            isIntact = FolderManifest.Matches(folder);
            Directory.SetLastWriteTimeUtc(folder, DateTime.UtcNow);
        });
        return isIntact;
    }

    /// <summary>Like <see cref="TryUse"/>, but creates a folder that is missing or damaged.</summary>
    /// <param name="folder">The final path.</param>
    /// <param name="bytesMax">The limit for this folder and its siblings together.</param>
    /// <param name="fill">Receives an empty folder.</param>
    public static void Ensure(string folder, long bytesMax, Action<string> fill)
    {
        if (TryUse(folder))
        {
            return;
        }

        using (var temporary = ScratchFolder.Beside(folder))
        {
            fill(temporary.FullName);
            FolderManifest.Write(temporary.FullName);
            Publish(temporary.FullName, folder);
        }

        RemoveOld(Path.GetDirectoryName(folder)!, bytesMax);
    }

    /// <summary>Allows the removal of a folder that this process has used.</summary>
    public static void Release(string folder)
    {
        lock (OpenManifests)
        {
            OpenManifests.Remove(FolderManifest.PathIn(folder), out FileStream? manifest);
            manifest?.Dispose();
        }
    }

    private static void KeepOpen(string manifest)
    {
        lock (OpenManifests)
        {
            using FileStream? previous = OpenManifests.GetValueOrDefault(manifest);
            OpenManifests[manifest] = File.OpenRead(manifest);
        }
    }

    // Another process may win the race, which is harmless: its folder is identical.
    private static void Publish(string temporary, string folder)
    {
        using FileStream inUse = File.OpenRead(FolderManifest.PathIn(temporary));
        if (Path.Exists(folder) && !TryUse(folder))
        {
            CacheFiles.Try(() => Remove(folder));
        }

        CacheFiles.Try(() => Directory.Move(temporary, folder));
        if (!TryUse(folder))
        {
            throw new IOException($"{folder} is damaged and cannot be replaced; delete it");
        }
    }

    private static void RemoveOld(string parent, long bytesMax)
    {
        long bytes = 0;
        foreach (DirectoryInfo folder in new DirectoryInfo(parent).GetDirectories().OrderByDescending(static one => one.LastWriteTimeUtc))
        {
            CacheFiles.Try(() =>
            {
                bool isEntry = EntryName.IsMatch(folder.Name);
                if (isEntry)
                {
                    bytes += FolderManifest.Below(folder.FullName).OfType<FileInfo>().Sum(static file => file.Length);
                }

                bool isTemporary = folder.Name.StartsWith(CacheFiles.TemporaryPrefix, StringComparison.Ordinal);
                if (isEntry ? bytes > bytesMax : isTemporary && IsAbandoned(folder))
                {
                    RemoveUnused(folder);
                }
            });
        }
    }

    private static bool IsAbandoned(DirectoryInfo folder) => folder.LastWriteTimeUtc < DateTime.UtcNow - AbandonedAge;

    private static void RemoveUnused(DirectoryInfo folder)
    {
        string manifest = FolderManifest.PathIn(folder.FullName);
        using FileStream? unused = File.Exists(manifest) ? CacheFiles.LockUnused(manifest) : null;
        if (unused is not null || IsAbandoned(folder))
        {
            Remove(folder.FullName);
        }
    }

    // Renames first, so that the name is free at once.
    private static void Remove(string folder)
    {
        string temporary = CacheFiles.Temporary(folder);
        Directory.Move(folder, temporary);
        Directory.Delete(temporary, recursive: true);
    }

    [GeneratedRegex("[0-9a-f]{16}$")]
    private static partial Regex EntryName { get; }
}
