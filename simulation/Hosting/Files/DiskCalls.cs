// Blocking disk calls of hosted programs. The machine's kernel executes each call as a separate task while the program's thread waits.

using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Threads;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Files;

/// <summary>Accesses the disk of a process's machine. Each call returns a Linux errno, or 0.</summary>
internal sealed class DiskCalls(HostedProcess process, ThreadControl threads)
{
    /// <param name="path">The path on the simulated disk.</param>
    /// <param name="mode">Whether to open or create the file.</param>
    /// <param name="isTruncated">Whether to truncate the file.</param>
    /// <param name="createsFolder">Whether to create the parent folder, which so far exists only in the real file system.</param>
    /// <param name="file">The opened file.</param>
    public int Open(string path, FileOpenMode mode, bool isTruncated, bool createsFolder, out IFile? file)
    {
        IFile? opened = null;
        int error = Wait(async (disk, token) =>
        {
            if (createsFolder)
            {
                await disk.CreateDirectoryAsync(DiskPath.DirectoryOf(path), token);
            }

            opened = await disk.OpenAsync(path, mode, token);
            if (isTruncated && opened.Length > 0)
            {
                await opened.SetLengthAsync(0, token);
            }
        });
        file = opened;
        return error;
    }

    /// <summary>Moves a folder, or removes it if the target is null.</summary>
    public int MoveFolder(string source, string? target) =>
        Wait((disk, token) => ((ProcessDisk)disk).MoveDirectoryAsync(source, target, token));

    public int Close(IFile file) => Wait(async (_, _) => await file.DisposeAsync());

    public int Read(IFile file, long offset, byte[] buffer, out int count)
    {
        int read = 0;
        int error = Wait(async (_, token) => read = await file.ReadAsync(offset, buffer, token));
        count = read;
        return error;
    }

    /// <summary>Runs the action as a kernel task, and blocks until it ends.</summary>
    public int Wait(Func<IDisk, CancellationToken, ValueTask> action)
    {
        int error = 0;
        bool hasEnded = false;
        process.Kernel.Run("disk", async token =>
        {
            try
            {
                await action(process.Platform.Disk, token);
            }
            catch (DiskException failure)
            {
                error = ErrorOf(failure.Error);
                if (error is ErrorNumber.NoSpace or ErrorNumber.InputOutput)
                {
                    process.OnError();
                }
            }

            hasEnded = true;
            process.CheckWaits();
        });
        threads.Wait(() => hasEnded, Timeout.Infinite, "the disk");
        return error;
    }

    private static int ErrorOf(DiskError error) => error switch
    {
        DiskError.NotFound => ErrorNumber.NoSuchFile,
        DiskError.AlreadyExists => ErrorNumber.FileExists,
        DiskError.Full => ErrorNumber.NoSpace,
        DiskError.InUse => ErrorNumber.TryAgain,
        _ => ErrorNumber.InputOutput,
    };
}
