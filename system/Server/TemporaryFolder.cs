// A job that is killed cannot delete its copy of the graph. So each folder has a lock, which the kernel releases however the job ends, and
// every later job deletes the folders whose lock is free. The lock file lists the job's unfinished files outside the folder.

using System.Formats.Tar;
using System.Text;
using SimGraph.Replication.Backup;

namespace SimGraph.Server;

/// <summary>A folder in <c>TMPDIR</c> that only its owner can read. Disposal deletes it.</summary>
internal sealed class TemporaryFolder : IDisposable
{
    private const string LockName = "job.lock";
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const string Prefix = "simgraph-copy-";

    /// <summary>Earlier releases took no lock, so only the age of such a folder shows that its job has ended.</summary>
    private static readonly string[] UnlockedPrefixes = ["simgraph-export-", "simgraph-verify-"];
    private static readonly TimeSpan UnlockedAgeMax = TimeSpan.FromHours(1);

    private readonly FileStream _lock;

    /// <exception cref="BackupException">The folder cannot be created.</exception>
    public TemporaryFolder()
    {
        try
        {
            Path = Directory.CreateTempSubdirectory(Prefix).FullName;

            // No other job may see the lock before it is taken.
            _lock = new FileStream($"{LockOf(Path)}.new", FileMode.CreateNew, FileAccess.Write, Exclusive, bufferSize: 0);
            File.Move(_lock.Name, LockOf(Path), overwrite: true);
        }
        catch (Exception exception) when (IsFileFailure(exception))
        {
            throw new BackupException(
                $"cannot create a temporary folder in '{System.IO.Path.GetTempPath()}': set TMPDIR to a writable folder", exception);
        }
    }

    public string Path { get; }

    // On Windows, a file without this permission could not be renamed. On Unix, it would make the lock a shared one.
    private static FileShare Exclusive => OperatingSystem.IsWindows() ? FileShare.Delete : FileShare.None;

    /// <summary>Deletes what the killed jobs of this account have left behind.</summary>
    public static void DeleteAbandoned(TimeProvider clock) => UnlessFailing(() =>
    {
        foreach (DirectoryInfo folder in new DirectoryInfo(System.IO.Path.GetTempPath()).GetDirectories("simgraph-*"))
        {
            UnlessFailing(() => DeleteIfAbandoned(folder, clock));
        }
    });

    /// <summary>Creates a file elsewhere that only its owner can read. After a kill, it is deleted with the folder.</summary>
    public FileStream CreateUnfinished(string path)
    {
        _lock.Write(Encoding.UTF8.GetBytes($"{System.IO.Path.GetFullPath(path)}\0"));
        DeleteUnlessInUse(path);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite, Share = FileShare.None };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerOnly;
        }

        return new FileStream(path, options);
    }

    public void Dispose()
    {
        using (_lock)
        {
            DeleteCopy(new DirectoryInfo(Path));
        }

        UnlessFailing(() => Directory.Delete(Path, recursive: true));
    }

    private static string LockOf(string folder) => System.IO.Path.Join(folder, LockName);

    private static bool IsFileFailure(Exception exception) => exception is IOException or UnauthorizedAccessException;

    private static void DeleteIfAbandoned(DirectoryInfo folder, TimeProvider clock)
    {
        bool IsNamed(string prefix) => folder.Name.StartsWith(prefix, StringComparison.Ordinal);
        if (!(IsNamed(Prefix) || UnlockedPrefixes.Any(IsNamed)) || !IsOwn(folder))
        {
            return;
        }

        if (File.Exists(LockOf(folder.FullName)))
        {
            using var held = new StreamReader(new FileStream(LockOf(folder.FullName), FileMode.Open, FileAccess.ReadWrite, Exclusive));

            // The text after the last separator is empty, or a path that the kill has cut short.
            foreach (string path in held.ReadToEnd().Split('\0')[..^1])
            {
                UnlessFailing(() => DeleteUnlessInUse(path));
            }

            DeleteCopy(folder);
        }
        else if (clock.GetUtcNow() - folder.LastWriteTimeUtc < UnlockedAgeMax)
        {
            return;
        }

        folder.Delete(recursive: true);
    }

    /// <summary>Leaves the lock, so that the next job finishes a deletion that is interrupted.</summary>
    private static void DeleteCopy(DirectoryInfo folder)
    {
        Array.ForEach(folder.GetDirectories(), static part => part.Delete(recursive: true));
        Array.ForEach([.. folder.GetFiles().Where(static file => file.Name != LockName)], static file => file.Delete());
    }

    /// <exception cref="IOException">A running job writes the file.</exception>
    private static void DeleteUnlessInUse(string path)
    {
        if (File.Exists(path))
        {
            File.OpenHandle(path, share: FileShare.None).Dispose();
            File.Delete(path);
        }
    }

    /// <summary>Anybody can create such a folder in a shared <c>TMPDIR</c>, and must not get other files deleted through it.</summary>
    private static bool IsOwn(DirectoryInfo folder)
    {
        if (folder.LinkTarget is not null || OperatingSystem.IsWindows())
        {
            return folder.LinkTarget is null;
        }

        // Only the owner and root can enter a folder with this mode.
        const UnixFileMode Permissions = (UnixFileMode)0b111_111_111;
        return (folder.UnixFileMode & Permissions) == (OwnerOnly | UnixFileMode.UserExecute)
            && (!Environment.IsPrivilegedProcess || OwnerOf(folder) == 0);
    }

    // .NET reports the owner of a file only in the header of an archive.
    private static int OwnerOf(DirectoryInfo folder)
    {
        using var archive = new MemoryStream();
        using (var writer = new TarWriter(archive, leaveOpen: true))
        {
            writer.WriteEntry(folder.FullName, folder.Name);
        }

        archive.Position = 0;
        using var reader = new TarReader(archive);
        return reader.GetNextEntry()!.Uid;
    }

    private static void UnlessFailing(Action delete)
    {
        try
        {
            delete();
        }
        catch (Exception exception) when (IsFileFailure(exception))
        {
            // The job still runs, belongs to another account, or another job has been faster.
        }
    }
}
