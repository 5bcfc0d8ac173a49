// ExistsAsync and ListAsync fail when the answer is unknown, for instance on a real disk without permission. Each simulated call takes a
// random latency and takes effect as a whole at its end, so overlapping calls end in any order. As with real files, a cancellation token is
// checked only when a call begins, and a call that has begun also completes if its file is disposed.

using System.Runtime.CompilerServices;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Pooling;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Disk;

/// <summary>A machine's disk as one of its processes sees it.</summary>
internal sealed class ProcessDisk(SimulatedDisk disk, Incarnation process) : IDisk
{
    public async ValueTask<IFile> OpenAsync(string path, FileOpenMode mode, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        if (!Enum.IsDefined(mode))
        {
            throw new ArgumentOutOfRangeException(nameof(mode), mode, "unknown open mode");
        }

        OpenHandle? handle = await NamesAsync(
            path, changes: mode != FileOpenMode.Existing, image => Hold(image, image.Open(path, mode), isLock: false), cancellationToken);
        if (mode == FileOpenMode.CreateNew)
        {
            process.DiskRules?.Created(path);
        }

        return new SimulatedFile(disk, process, handle!, path);
    }

    public async ValueTask<bool> ExistsAsync(string path, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        return await NamesAsync(path, changes: false, image => image.Find(path) is not null, cancellationToken);
    }

    public async ValueTask RenameAsync(string source, string target, CancellationToken cancellationToken)
    {
        DiskPath.Check(source);
        DiskPath.Check(target);
        process.DiskRules?.Renames(source, target);
        await NamesAsync(
            source,
            changes: true,
            image =>
            {
                image.Rename(source, target);
                return true;
            },
            cancellationToken);
    }

    public async ValueTask DeleteAsync(string path, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        process.DiskRules?.Deletes(path);
        await NamesAsync(
            path,
            changes: true,
            image =>
            {
                image.Delete(path);
                return true;
            },
            cancellationToken,
            isDeletion: true);
    }

    public async ValueTask<IReadOnlyList<string>> ListAsync(string directory, CancellationToken cancellationToken)
    {
        DiskPath.Check(directory, allowRoot: true);
        return await NamesAsync(directory, changes: false, image => image.List(directory), cancellationToken);
    }

    public async ValueTask CreateDirectoryAsync(string directory, CancellationToken cancellationToken)
    {
        DiskPath.Check(directory, allowRoot: true);
        await NamesAsync(
            directory,
            changes: true,
            image =>
            {
                image.CreateDirectory(directory);
                return true;
            },
            cancellationToken);
    }

    public ValueTask FlushDirectoryAsync(string directory, CancellationToken cancellationToken)
    {
        DiskPath.Check(directory, allowRoot: true);
        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled(cancellationToken);
        }

        process.DiskRules?.ChangeBegins(directory, cancellationToken);
        process.DiskRules?.FlushesFolder(directory);
        return disk.Begin(process, new FlushDirectoryOperation(disk, directory), disk.Faults.Flush).End;
    }

    public async ValueTask<IAsyncDisposable> LockAsync(string path, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        OpenHandle? handle = await NamesAsync(
            path, changes: true, image => Hold(image, image.Lock(path), isLock: true), cancellationToken);
        var held = new SimulatedLock(process.Machine.World.Scheduler, handle!, path);
        try
        {
            await FlushDirectoryAsync(DiskPath.DirectoryOf(path), cancellationToken);
            return held;
        }
        catch
        {
            await held.DisposeAsync();
            throw;
        }
    }

    /// <summary>Makes a change of names that <see cref="IDisk"/> does not offer, with the latency and the faults of any other.</summary>
    internal async ValueTask ChangeNamesAsync(string path, Action<DiskImage> change) => await NamesAsync(
        path,
        changes: true,
        image =>
        {
            change(image);
            return true;
        },
        CancellationToken.None);

    /// <summary>Opens an existing file at once and without faults.</summary>
    internal SimulatedFile OpenCached(string path) =>
        new(disk, process, new OpenHandle(disk, process, disk.Image.Open(path, FileOpenMode.Existing), isLock: false), path);

    // Returns null if the call is applied after its process has ended, or to a copy of the disk.
    private OpenHandle? Hold(DiskImage image, DiskInode inode, bool isLock) =>
        process.IsAlive && image == disk.Image ? new OpenHandle(disk, process, inode, isLock) : null;

    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    private async ValueTask<T> NamesAsync<T>(
        string path, bool changes, Func<DiskImage, T> apply, CancellationToken cancellationToken, bool isDeletion = false)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (changes)
        {
            process.DiskRules?.ChangeBegins(path, cancellationToken);
        }
        else
        {
            disk.CheckStopToken(path, cancellationToken);
        }

        var call = new NameOperation<T>(disk, path, changes, apply) { IsDeletion = isDeletion };
        T answer = await disk.Begin(process, call, disk.Faults.Metadata).Answer;
        disk.Emit(TraceKind.File, changes ? 1 : 0, 0, path);
        return answer;
    }
}
