using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Disk;

/// <summary>An open file of a simulated process. It is closed when the process ends.</summary>
internal sealed class SimulatedFile : IFile
{
    private readonly SimulatedDisk _disk;
    private readonly Incarnation _process;
    private readonly DiskInode _inode;
    private readonly OpenHandle _handle;

    internal SimulatedFile(SimulatedDisk disk, Incarnation process, OpenHandle handle, string path)
    {
        _disk = disk;
        _process = process;
        _inode = handle.Inode;
        Path = path;
        _handle = handle;
        handle.Enter(path);
    }

    public string Path { get; }

    public long Length
    {
        get
        {
            ThrowIfDisposed();
            return _inode.Visible.Length;
        }
    }

    internal DiskInode Inode => _inode;

    public ValueTask<int> ReadAsync(long offset, Memory<byte> buffer, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled<int>(cancellationToken);
        }

        Enter();
        _disk.CheckStopToken(Path, cancellationToken);
        return _disk.Begin(_process, new ReadOperation(_disk, _inode, Path, offset, buffer), _disk.Faults.Read).Answer;
    }

    public ValueTask WriteAsync(long offset, ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled(cancellationToken);
        }

        Enter();
        _process.DiskRules?.ChangeBegins(Path, cancellationToken);
        return _disk.Begin(_process, new WriteOperation(_disk, _inode, Path, offset, buffer), _disk.Faults.Write).End;
    }

    public ValueTask FlushAsync(CancellationToken cancellationToken) => FlushAsync(range: null, cancellationToken);

    public ValueTask FlushAsync(FileRange? range, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled(cancellationToken);
        }

        Enter();
        _process.DiskRules?.ChangeBegins(Path, cancellationToken);
        return _disk.Begin(_process, new FlushOperation(_disk, _inode, Path) { Range = range }, _disk.Faults.Flush).End;
    }

    public ValueTask SetLengthAsync(long length, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(length);
        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled(cancellationToken);
        }

        Enter();
        _process.DiskRules?.ChangeBegins(Path, cancellationToken);
        return _disk.Begin(_process, new SetLengthOperation(_disk, _inode, Path, length), _disk.Faults.Write).End;
    }

    public void HandToProcess() => _handle.HandToProcess();

    public ValueTask DisposeAsync()
    {
        _handle.Close();
        return _process.Machine.World.Scheduler.ClosedAsync("closes", Path);
    }

    // As on a real disk, an in-flight call keeps the file open until it completes, even if the handle is closed.
    private void Enter()
    {
        ThrowIfDisposed();
        _inode.Opens++;
    }

    private void ThrowIfDisposed() => ObjectDisposedException.ThrowIf(_handle.IsClosed, this);
}
