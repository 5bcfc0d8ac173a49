// A real file that a run opens for reading keeps its real handle. When the machine later copies the file to its disk, in order to change,
// move or delete it, each such handle becomes one of the copy, and takes its lock along.

using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>The real files that a run has open for reading.</summary>
internal sealed class RealReaders
{
    // A hash code for each handle would make the first run differ.
    private readonly List<Reader> _open = [];

    /// <param name="handle">The real handle.</param>
    /// <param name="open">Has the place of the file, but no content.</param>
    /// <param name="held">The lock that it has taken, or 0.</param>
    public void Add(SafeFileHandle handle, OpenedFile open, int held) => _open.Add(new(handle, open, held));

    /// <summary>Returns null for any other handle. The result has no inode while the file is real.</summary>
    public OpenedFile? Find(SafeFileHandle handle) => IndexOf(handle) is >= 0 and int index ? _open[index].Open : null;

    public SafeFileHandle? HandleOf(nint number) => _open.Find(one => one.Handle.DangerousGetHandle() == number)?.Handle;

    public OpenedFile? Remove(SafeFileHandle handle)
    {
        OpenedFile? open = Find(handle);
        _open.RemoveAll(one => one.Handle == handle);
        return open;
    }

    public void FollowCopy(SimulatedDisk disk, string place)
    {
        for (int index = 0; index < _open.Count; index++)
        {
            (_, OpenedFile real, int held) = _open[index];
            MachineProgram program = real.Program;
            if (real.File.Inode is null && real.File.Path == place && program.IsAlive && program.Machine.Disk == disk)
            {
                SimulatedFile copy = ((ProcessDisk)program.Platform.Disk).OpenCached(place);
                copy.HandToProcess();
                var file = new HostedFile(place, copy, copy.Inode);
                program.Shared.Locks.Release(real.File);
                _ = held != 0 && program.Shared.Locks.TryChange(program, file, held, namesCaller: false);
                _open[index] = _open[index] with { Open = new(program, file, real.Path) };
            }
        }
    }

    private int IndexOf(SafeFileHandle handle)
    {
        int index = _open.Count - 1;
        while (index >= 0 && _open[index].Handle != handle)
        {
            index--;
        }

        return index;
    }

    private sealed record Reader(SafeFileHandle Handle, OpenedFile Open, int Lock);
}
