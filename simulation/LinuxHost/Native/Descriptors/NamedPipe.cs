using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>A FIFO. Its name is on the disk; its bytes last only while it is open. Readers and writers come and go.</summary>
internal sealed class NamedPipe(NativeProgram program, DiskInode inode)
{
    public const int Capacity = 64 * 1024;

    private readonly List<NamedPipeEnd> _ends = [];
    private long _readersEver;

    public DiskInode Inode => inode;

    public ReceivedBytes Bytes { get; private set; } = new();

    public int Room => Capacity - Bytes.Length;

    public long WritersEver { get; private set; }

    public bool HasReader => _ends.Exists(static end => end.Reads);

    public bool HasWriter => _ends.Exists(static end => end.Writes);

    public static NamedPipe Of(NativeProgram program, DiskInode inode)
    {
        Dictionary<DiskInode, NamedPipe> pipes = program.State(static _ => new Dictionary<DiskInode, NamedPipe>());
        return pipes.GetValueOrDefault(inode) ?? (pipes[inode] = new NamedPipe(program, inode));
    }

    /// <summary>Returns a descriptor, after the other side has been opened too.</summary>
    public async ValueTask<long> OpenAsync(SystemCall call, int flags)
    {
        var end = new NamedPipeEnd(program, this, flags & OpenFlags.AccessMode) { IsNonBlocking = (flags & OpenFlags.NonBlocking) != 0 };
        if (end is { Reads: false, IsNonBlocking: true } && !HasReader)
        {
            return -ErrorNumber.NoSuchAddress;
        }

        _ends.Add(end);
        (long readers, long writers) = (_readersEver += end.Reads ? 1 : 0, WritersEver += end.Writes ? 1 : 0);
        program.CheckWaits();

        // The other side may have closed the pipe again before this thread runs.
        Func<bool> hasMet = () => end.Reads ? HasWriter || WritersEver > writers : HasReader || _readersEver > readers;
        if (!end.IsNonBlocking && await call.Thread.WaitAsync(hasMet, "the other end of a named pipe") != WaitResult.Ready)
        {
            Remove(end);
            return call.Thread.Interrupted(mayRestart: true);
        }

        return call.Process.Descriptors.Add(end, (flags & OpenFlags.CloseOnExecute) != 0);
    }

    public void Remove(NamedPipeEnd end)
    {
        _ends.Remove(end);
        Bytes = _ends.Count == 0 ? new() : Bytes;
        Raise(SocketEvents.None);
    }

    public void Raise(SocketEvents events)
    {
        _ends.ForEach(end => end.Notify(events));
        program.CheckWaits();
    }
}
