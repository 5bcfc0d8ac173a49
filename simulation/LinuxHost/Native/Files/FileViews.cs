// Large writable mappings are slow. Shared memory ends with the program.

using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>
/// Keeps the mapped files of a program equal to the simulated disk. Stores make no system call, so they become unflushed writes before
/// each call that uses the file, and when the program ends.
/// </summary>
internal sealed class FileViews(NativeProgram program)
{
    private readonly List<MappedFile> _files = [];

    public IReadOnlyList<MappedFile> All => _files;

    public MappedFile? Of(DiskInode? inode) => _files.Count == 0 ? null : _files.Find(file => file.Inode == inode);

    /// <summary>Returns the memory that backs the views of a file.</summary>
    public MappedFile Add(HostedFile open)
    {
        // A deleted file that is no longer open cannot change, and its views keep their memory alive.
        foreach (MappedFile deleted in _files.FindAll(static file => file.Inode is { Links: 0, Opens: 0 }))
        {
            _files.Remove(deleted);
            deleted.Memory.Close();
        }

        if (Of(open.Inode) is not { } mapped)
        {
            _files.Add(mapped = new MappedFile(program.Machine.Disk, open.Inode!, open.Path));
            mapped.Load(0, long.MaxValue);
        }

        return mapped;
    }

    /// <summary>Executes a call on a file that may be mapped.</summary>
    /// <param name="open">The file.</param>
    /// <param name="call">Starts the call.</param>
    /// <param name="changed">The range that the call may change.</param>
    public async ValueTask<long> RunAsync(HostedFile open, Func<FileOperation> call, (long Start, long End) changed = default)
    {
        MappedFile? mapped = Of(open.Inode);
        if (mapped is not null && Store(mapped) is var error and not 0)
        {
            return -error;
        }

        mapped?.Changing.Add(changed);
        long result = await program.Files.RunAsync(call());
        mapped?.Changing.Remove(changed);
        Of(open.Inode)?.Load(changed.Start, changed.End);
        return result;
    }

    /// <summary>Returns an errno, or 0.</summary>
    public int StoreAll() => _files.Select(Store).DefaultIfEmpty().Max();

    public void Free()
    {
        // The disk applies a power loss after this, so it decides which of the stores survive.
        if (!program.IsAlive)
        {
            StoreAll();
        }

        _files.ForEach(static file => file.Memory.Close());
        _files.Clear();
    }

    private static int Store(MappedFile mapped)
    {
        try
        {
            mapped.Store();
            return 0;
        }
        catch (DiskException)
        {
            return ErrorNumber.NoSpace;
        }
    }
}
