using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>The mapped files of a run. Each one has its memory, and stays open, until its last map and view are gone.</summary>
internal sealed class FileMappings : IDisposable
{
    private readonly Dictionary<DiskInode, FileMapping> _mappings = [];
    private readonly Dictionary<SafeHandle, MappedRange> _ranges = [];
    private readonly HashSet<Incarnation> _processes = [];
    private readonly List<FileMapping> _inOrder = [];
    private long _period;

    public FileMapping? Find(DiskInode? inode) => inode is null ? null : _mappings.GetValueOrDefault(inode);

    /// <summary>Returns null unless the handle is of an open map or view of a simulated file.</summary>
    public MappedRange? RangeOf(SafeHandle handle) => _ranges.GetValueOrDefault(handle);

    public FileMapping Ensure(OpenedFile open, long capacity)
    {
        if (Find(open.File.Inode) is not { } mapping)
        {
            _inOrder.Add(_mappings[open.File.Inode!] = mapping = new(open.Program.Machine.Disk, open.File.Inode!, capacity));
            open.Program.Machine.World.Scheduler.BeforeEvent ??= StoreAtEndOfPeriod;
        }

        return mapping;
    }

    public void Add(MappedRange range)
    {
        _ranges.Add(range.Handle, range);
        _mappings[range.File.File.Inode!].Ranges.Add(range);
        range.File.File.References++;
        if (range.Handle is SafeMemoryMappedFileHandle)
        {
            bool isAdded = false;
            range.FileHandle.DangerousAddRef(ref isAdded);
        }

        Incarnation process = range.File.Program.Incarnation;
        if (_processes.Add(process))
        {
            process.Ending += () => _ranges.Values.Where(one => one.File.Program.Incarnation == process).ToList().ForEach(Remove);
        }
    }

    /// <summary>Called when the handle of any map or view is closed.</summary>
    public void Release(SafeHandle handle)
    {
        if (RangeOf(handle) is not { } range)
        {
            return;
        }

        Remove(range);
        InterceptedRun.Current.Waits.Await("the disk", range.File.File.ReleaseAsync());
        (handle is SafeMemoryMappedFileHandle ? range.FileHandle : null)?.DangerousRelease();
    }

    public void Dispose()
    {
        _inOrder.ForEach(static mapping => mapping.Dispose());
        _inOrder.Clear();
        _mappings.Clear();
        _ranges.Clear();
    }

    // The stores for which the disk has no space stay in memory.
    private void StoreAtEndOfPeriod(long nextTicks)
    {
        if (nextTicks / FileMapping.PeriodTicks > _period)
        {
            _period = nextTicks / FileMapping.PeriodTicks;
            _inOrder.ForEach(static mapping => mapping.Store());
        }
    }

    private void Remove(MappedRange range)
    {
        FileMapping mapping = _mappings[range.File.File.Inode!];
        if (range.IsWritableView)
        {
            // The stores for which the disk has no space are lost.
            _ = mapping.Store(range.Start, range.End, range.File);
        }

        _ranges.Remove(range.Handle);
        mapping.Ranges.Remove(range);
        if (mapping.Ranges is [])
        {
            _mappings.Remove(range.File.File.Inode!);
            _inOrder.Remove(mapping);
            using var real = new RealScope();
            mapping.Dispose();
        }
    }
}
