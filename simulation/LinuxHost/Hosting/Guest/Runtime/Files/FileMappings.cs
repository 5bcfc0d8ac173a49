using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Files;

/// <summary>A process's memory-mapped views of simulated files.</summary>
internal sealed class FileMappings(Machine machine)
{
    private readonly List<MappedFile> _files = [];
    private readonly List<View> _views = [];

    public IReadOnlyList<View> Views => _views;

    /// <summary>Maps a view, which keeps the file open. Returns its address, or 0 if out of memory.</summary>
    public nint Map(HostedFile file, long offset, long length, int protection, int flags)
    {
        if (_files.Find(other => other.Inode == file.Inode) is not { } mapped)
        {
            mapped = new MappedFile(machine.Disk, file.Inode!, file.Path);
            _files.Add(mapped);
        }

        nint address = mapped.Map(offset, length, protection, flags);
        if (address != 0)
        {
            file.References++;
            _views.Add(new View(address, length, flags == SharedMemory.Shared, file, mapped));
        }

        FreeIfUnused(mapped);
        return address;
    }

    // Searches from the end: a finalizer may have unmapped an older view at the same address.
    public View? Find(nint address) => _views.FindLast(view => address >= view.Address && address < view.Address + view.Length);

    public void Remove(View view)
    {
        view.Memory.Store();
        _views.Remove(view);
        FreeIfUnused(view.Memory);
    }

    /// <summary>Called before each step of the process.</summary>
    public void Load() => _files.ForEach(static file => file.Load());

    /// <summary>Called after each step of the process.</summary>
    public void Store() => _files.ForEach(static file => file.Store());

    /// <summary>Called after the process has ended.</summary>
    public void Free()
    {
        // A warm process would otherwise reach the kernel's limit on mappings.
        _views.ForEach(static view => SharedMemory.UnmapView(view.Address, view.Length));
        _views.Clear();
        _files.ForEach(static file => file.Free());
        _files.Clear();
    }

    private void FreeIfUnused(MappedFile mapped)
    {
        if (!_views.Exists(view => view.Memory == mapped))
        {
            _files.Remove(mapped);
            mapped.Free();
        }
    }

    internal sealed record View(nint Address, long Length, bool IsShared, HostedFile File, MappedFile Memory);
}
