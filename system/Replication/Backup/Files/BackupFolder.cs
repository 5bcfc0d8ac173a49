// The file names and the manifest of a backup folder. A new manifest is written to a temporary file, flushed, and renamed over the old one,
// so that a crash leaves one of the two intact.

using System.Globalization;
using SimGraph.Replication.Folder;
using SimGraph.Runtime.Disk;
using SimGraph.Storage;

namespace SimGraph.Replication.Backup.Files;

/// <summary>A folder that holds a backup, or will hold one.</summary>
internal sealed class BackupFolder(IDisk disk, string folder)
{
    private const string ManifestName = "backup.manifest";
    private const string NewManifestName = "backup.manifest.new";
    private const string Extension = ".bak";
    private const string BasePrefix = "base-";
    private const string EntriesPrefix = "entries-";

    public IDisk Disk => disk;

    /// <summary>Size of each file's write buffer.</summary>
    public int BufferBytes { get; init; } = BackupFileWriter.DefaultBufferBytes;

    /// <summary>The folder's path, for use in messages.</summary>
    public string DisplayPath => folder.Length == 0 ? "." : folder;

    /// <summary>Path of the folder for the temporary files of a test restore.</summary>
    public string TrialPath => DiskPath.Join(folder, "trial");

    /// <summary>Path of the file with the base state.</summary>
    public string BasePath(ulong index) => DiskPath.Join(folder, NameOf(BasePrefix, index));

    /// <summary>Path of the file with entries from an index on.</summary>
    public string EntriesPath(ulong first) => DiskPath.Join(folder, NameOf(EntriesPrefix, first));

    /// <summary>Keeps other processes from writing to the folder until the lock is disposed.</summary>
    /// <exception cref="DataFolderException">The folder is in use.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public Task<IAsyncDisposable> LockAsync(CancellationToken cancellationToken) => FolderLock.TakeAsync(disk, folder, cancellationToken);

    /// <summary>Reads the manifest; null if there is none.</summary>
    /// <exception cref="BackupCorruptException">The manifest is damaged.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task<BackupManifest?> TryLoadAsync(CancellationToken cancellationToken)
    {
        string path = DiskPath.Join(folder, ManifestName);
        if (!await disk.ExistsAsync(path, cancellationToken))
        {
            return null;
        }

        await using IFile file = await disk.OpenAsync(path, FileOpenMode.Existing, cancellationToken);
        if (file.Length > BackupManifest.BytesMax)
        {
            throw new BackupCorruptException(path, 0, $"a manifest of {file.Length} bytes; at most {BackupManifest.BytesMax} are allowed");
        }

        byte[] bytes = new byte[file.Length];
        int length = await file.ReadAsync(0, bytes, cancellationToken);
        try
        {
            return BackupManifest.Decode(bytes.AsSpan(0, length));
        }
        catch (FormatException exception)
        {
            throw new BackupCorruptException(path, 0, exception.Message);
        }
    }

    /// <summary>Reads the manifest.</summary>
    /// <exception cref="BackupException">There is no manifest: the folder holds no backup, or an incomplete one.</exception>
    /// <exception cref="BackupCorruptException">The manifest is damaged.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task<BackupManifest> LoadAsync(CancellationToken cancellationToken)
    {
        if (await TryLoadAsync(cancellationToken) is { } manifest)
        {
            return manifest;
        }

        throw new BackupException(
            await FindLeftoverAsync(cancellationToken) is { } leftover
                ? $"'{DisplayPath}' holds an incomplete backup ('{leftover}' and no '{ManifestName}'): it cannot be used; take it again"
                : $"'{DisplayPath}' holds no backup: there is no '{ManifestName}'");
    }

    /// <summary>Creates the folder, and deletes the leftovers of an interrupted attempt.</summary>
    /// <exception cref="BackupException">The folder already holds a backup.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task PrepareAsync(CancellationToken cancellationToken)
    {
        await disk.CreateDirectoryAsync(folder, cancellationToken);
        if (await TryLoadAsync(cancellationToken) is { } present)
        {
            throw new BackupException(
                $"'{DisplayPath}' holds a backup of cluster '{present.ClusterId}' from {present.Base} to {present.End} already: "
                    + "continue it, or take another one into a folder of its own");
        }

        foreach (string name in await disk.ListAsync(folder, cancellationToken))
        {
            if (IsOurs(name))
            {
                await disk.DeleteAsync(DiskPath.Join(folder, name), cancellationToken);
            }
        }
    }

    /// <summary>Checks that all files of a manifest exist, without reading them.</summary>
    /// <exception cref="BackupCorruptException">A file is missing.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task RequireFilesAsync(BackupManifest manifest, CancellationToken cancellationToken)
    {
        IEnumerable<string> names = manifest.Files.Select(static file => NameOf(EntriesPrefix, file.Previous.Index + 1))
            .Prepend(NameOf(BasePrefix, manifest.Base.Index));
        if (names.Except(await disk.ListAsync(folder, cancellationToken), StringComparer.Ordinal).FirstOrDefault() is { } missing)
        {
            throw new BackupCorruptException(DiskPath.Join(folder, missing), 0, "the manifest names this file, but it is missing");
        }
    }

    /// <summary>Flushes the directory entries of new files, then durably replaces the manifest.</summary>
    /// <exception cref="DiskException">The disk failed; the folder holds either the old or the new manifest, intact.</exception>
    public async Task PublishAsync(BackupManifest manifest, CancellationToken cancellationToken)
    {
        await disk.FlushDirectoryAsync(folder, cancellationToken);
        await SmallFile.ReplaceAsync(disk, DiskPath.Join(folder, ManifestName), manifest.Encode(), cancellationToken);
    }

    private static string NameOf(string prefix, ulong index) =>
        string.Create(CultureInfo.InvariantCulture, $"{prefix}{index:D20}{Extension}");

    private static bool IsOurs(string name) =>
        name == NewManifestName
        || (name.EndsWith(Extension, StringComparison.Ordinal)
            && (name.StartsWith(BasePrefix, StringComparison.Ordinal) || name.StartsWith(EntriesPrefix, StringComparison.Ordinal)));

    private async Task<string?> FindLeftoverAsync(CancellationToken cancellationToken)
    {
        foreach (string name in await disk.ListAsync(folder, cancellationToken))
        {
            if (IsOurs(name))
            {
                return name;
            }
        }

        return null;
    }
}
