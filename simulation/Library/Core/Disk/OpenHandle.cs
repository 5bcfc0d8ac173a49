using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Disk;

/// <summary>A process's open file or lock handle. It exists from the moment the call takes effect, and ends with its process.</summary>
internal sealed class OpenHandle
{
    private readonly SimulatedDisk _disk;
    private LedgerEntry? _entry;

    internal OpenHandle(SimulatedDisk disk, Incarnation process, DiskInode inode, bool isLock)
    {
        _disk = disk;
        Process = process;
        Inode = inode;
        IsLock = isLock;
        disk.Handles.Add(this);
    }

    internal Incarnation Process { get; }

    internal DiskInode Inode { get; }

    internal bool IsLock { get; }

    internal bool IsClosed => _entry is null;

    /// <summary>Called by the task that receives the handle, so that the ledger names that task.</summary>
    internal void Enter(string path)
    {
        Invariant.Check(_entry is null, "a handle is given out once");
        _entry = Process.Ledger.Add(LedgerKind.FileHandle, path);
    }

    /// <summary>Lets it outlive a stop, because only the process itself still needs it.</summary>
    internal void HandToProcess() => _entry?.BelongsToProcess = true;

    /// <summary>Idempotent, and without effect when the process has ended.</summary>
    internal void Close()
    {
        if (_entry is not null && Process.IsAlive)
        {
            Process.Ledger.Remove(_entry);
            _disk.Handles.Remove(this);
            Inode.IsLocked &= !IsLock;
            _disk.Image.Close(Inode);
        }

        _entry = null;
    }
}
