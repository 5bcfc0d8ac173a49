// The production implementation of IDisk: real files below one folder. Every call that can block runs on the thread pool, and fsync is
// never skipped for files or folders. Durability follows POSIX practice (Pillai et al., "All File Systems Are Not Created Equal", OSDI
// 2014): bytes are durable after fsync of the file, names after fsync of the folder. Nothing is retried, because a failed fsync has already
// dropped the dirty pages (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020).
//
// A token is checked only when a call begins, as in the simulator. It does not cancel a call that still waits for a thread of the pool.

using Microsoft.Win32.SafeHandles;
using SimGraph.Runtime.Disk;

namespace SimGraph.Runtime.Production;

/// <summary>Files below a folder of the operating system. On Unix, only their owner can use the files and folders it creates.</summary>
public sealed class FileSystemDisk : IDisk
{
    private readonly string _root;
    private readonly TaskCompletionSource<DiskException> _sizeLimit = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Opens the disk, creating the folder durably if it does not exist.</summary>
    /// <param name="rootDirectory">
    /// The root folder, absolute or relative to the current folder. Only one process may use it at a time.
    /// </param>
    /// <exception cref="DiskException">The folder cannot be created.</exception>
    public FileSystemDisk(string rootDirectory)
    {
        ArgumentException.ThrowIfNullOrEmpty(rootDirectory);
        _root = Path.TrimEndingDirectorySeparator(Path.GetFullPath(rootDirectory));
        try
        {
            CreateDurably(_root);
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            throw FileSystemFailure.Translate(failure, _root, "the disk's root folder could not be created");
        }
    }

    /// <summary>The absolute path of the root folder.</summary>
    public string RootDirectory => _root;

    /// <summary>
    /// Completes when a file first reaches the size limit of the process or the file system. That call fails with
    /// <see cref="DiskError.Full"/>, but unlike on a full disk, a retry is pointless.
    /// </summary>
    public Task<DiskException> SizeLimitReached => _sizeLimit.Task;

    internal PendingCalls Calls { get; } = new();

    /// <inheritdoc/>
    public async ValueTask<IFile> OpenAsync(string path, FileOpenMode mode, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        using PendingCalls.Call call = Begin(path, cancellationToken);
        return await Task.Run(() => Open(path, mode), CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask<bool> ExistsAsync(string path, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        using PendingCalls.Call call = Begin(path, cancellationToken);
        return await Task.Run(() => Exists(path), CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask RenameAsync(string source, string target, CancellationToken cancellationToken)
    {
        DiskPath.Check(source);
        DiskPath.Check(target);
        using PendingCalls.Call call = Begin(source, cancellationToken);
        await Task.Run(() => Rename(source, target), CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask DeleteAsync(string path, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        using PendingCalls.Call call = Begin(path, cancellationToken);
        await Task.Run(() => Delete(path), CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask<IReadOnlyList<string>> ListAsync(string directory, CancellationToken cancellationToken)
    {
        DiskPath.Check(directory, allowRoot: true);
        using PendingCalls.Call call = Begin(directory, cancellationToken);
        return await Task.Run(() => List(directory), CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask CreateDirectoryAsync(string directory, CancellationToken cancellationToken)
    {
        DiskPath.Check(directory, allowRoot: true);
        using PendingCalls.Call call = Begin(directory, cancellationToken);
        await Task.Run(() => CreateDirectory(directory), CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask FlushDirectoryAsync(string directory, CancellationToken cancellationToken)
    {
        DiskPath.Check(directory, allowRoot: true);
        using PendingCalls.Call call = Begin(directory, cancellationToken);
        await Task.Run(() => FlushDirectory(directory), CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask<IAsyncDisposable> LockAsync(string path, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        using PendingCalls.Call call = Begin(path, cancellationToken);
        return await Task.Run(() => Lock(path), CancellationToken.None);
    }

    private PendingCalls.Call Begin(string path, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return Calls.Begin(path);
    }

    private string FullPath(string path) => Path.Join(_root, path.Replace('/', Path.DirectorySeparatorChar));

    private bool Exists(string path)
    {
        try
        {
            return FileSystemEntry.IsFile(FullPath(path));
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            throw FileSystemFailure.Translate(failure, path, "cannot determine whether the file exists");
        }
    }

    // Fully shared, including deletion: an open file survives a rename or deletion, and several handles may be open at once.
    private FileSystemFile Open(string path, FileOpenMode mode) =>
        new(path, OpenHandle(path, mode, FileShare.ReadWrite | FileShare.Delete, FileOptions.Asynchronous), _sizeLimit, Calls);

    private FileSystemLock Lock(string path)
    {
        var held = new FileSystemLock(OpenHandle(path, FileOpenMode.OpenOrCreate, FileShare.None, FileOptions.None));
        try
        {
            held.Take(path);
            CloseFolderOf(path);

            // Flush even if the file existed, because its creator may have crashed before the name was durable.
            FlushDirectory(DiskPath.DirectoryOf(path));
            return held;
        }
        catch
        {
            held.Release();
            throw;
        }
    }

    private void CloseFolderOf(string lockPath)
    {
        try
        {
            OwnerOnly.CloseFolderOf(FullPath(lockPath));
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            throw FileSystemFailure.Translate(failure, lockPath, "the permissions of the folder could not be read");
        }
    }

    private SafeFileHandle OpenHandle(string path, FileOpenMode mode, FileShare share, FileOptions options)
    {
        string full = FullPath(path);
        FileMode systemMode = mode switch
        {
            FileOpenMode.Existing => FileMode.Open,
            FileOpenMode.CreateNew => FileMode.CreateNew,
            FileOpenMode.OpenOrCreate => FileMode.OpenOrCreate,
            _ => throw new ArgumentOutOfRangeException(nameof(mode), mode, "unknown open mode"),
        };
        try
        {
            return OwnerOnly.Open(full, systemMode, share, options);
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            if (FileSystemEntry.IsKnownDirectory(full))
            {
                throw mode == FileOpenMode.Existing
                    ? new DiskException(DiskError.NotFound, path, "there is no such file, but a folder of that name", failure)
                    : new DiskException(DiskError.AlreadyExists, path, "a folder of that name exists", failure);
            }

            throw FileSystemFailure.Translate(failure, path, "the file could not be opened");
        }
    }

    private void Rename(string source, string target)
    {
        string fullTarget = FullPath(target);
        try
        {
            File.Move(FullPath(source), fullTarget, overwrite: true);
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            if (failure is not FileNotFoundException && FileSystemEntry.IsKnownDirectory(fullTarget))
            {
                throw new DiskException(DiskError.AlreadyExists, target, "a folder of that name exists", failure);
            }

            throw FileSystemFailure.Translate(failure, source, $"the file could not be renamed to {target}");
        }
    }

    private void Delete(string path)
    {
        string full = FullPath(path);
        try
        {
            File.Delete(full);
        }
        catch (DirectoryNotFoundException)
        {
            // Without the folder the file cannot exist, so there is nothing to delete.
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            if (!FileSystemEntry.IsKnownDirectory(full))
            {
                throw FileSystemFailure.Translate(failure, path, "the file could not be deleted");
            }
        }
    }

    private List<string> List(string directory)
    {
        var names = new List<string>();
        try
        {
            // For a file, Windows throws a plain IOException.
            if (OperatingSystem.IsWindows() && FileSystemEntry.IsFile(FullPath(directory)))
            {
                return [];
            }

            foreach (string file in Directory.EnumerateFiles(FullPath(directory)))
            {
                names.Add(Path.GetFileName(file));
            }
        }
        catch (DirectoryNotFoundException)
        {
            // On Unix, also thrown if the path is a file, which has no entries.
            return [];
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            throw FileSystemFailure.Translate(failure, directory, "the folder could not be listed");
        }

        names.Sort(StringComparer.Ordinal);
        return names;
    }

    private void CreateDirectory(string directory)
    {
        string full = _root;
        string path = string.Empty;
        try
        {
            CreateDurably(_root);
            foreach (string name in directory.Split('/', StringSplitOptions.RemoveEmptyEntries))
            {
                string parent = full;
                full = Path.Join(full, name);
                path = DiskPath.Join(path, name);
                OwnerOnly.CreateFolder(full);

                // Flush even if the folder existed, because its creator may have crashed before the name was durable.
                FileSystemFlush.OfDirectory(parent);
            }
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            throw FileSystemFailure.Translate(failure, path, "the folder could not be created durably");
        }
    }

    private void FlushDirectory(string directory)
    {
        string full = FullPath(directory);
        try
        {
            if (!FileSystemEntry.IsDirectory(full))
            {
                throw new DiskException(DiskError.NotFound, directory, "there is no such folder to flush");
            }

            FileSystemFlush.OfDirectory(full);
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            throw FileSystemFailure.Translate(failure, directory, "the folder could not be flushed: what is durable is unknown");
        }
    }

    private static void CreateDurably(string full, bool isRoot = true)
    {
        if (FileSystemEntry.IsDirectory(full))
        {
            return;
        }

        string? parent = Path.GetDirectoryName(full);
        if (parent is not null)
        {
            CreateDurably(parent, isRoot: false);
        }

        if (isRoot)
        {
            OwnerOnly.CreateFolder(full);
        }
        else
        {
            // Other accounts may keep their own folders beside the root.
            Directory.CreateDirectory(full);
        }

        if (parent is not null)
        {
            FileSystemFlush.OfDirectory(parent);
        }
    }
}
