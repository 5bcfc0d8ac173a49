using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Implements <c>FileStream.Lock</c>. As on Linux, a lock keeps out only the locks of other processes.</summary>
internal static class RangeLockDetours
{
    private static RecordLocks Locks => InterceptedRun.Current.Part<Held>().Locks;

    /// <summary>Releases all locks that the process has on the file, also those of its other handles.</summary>
    public static void OnClose(OpenedFile open)
    {
        if (open.File.Inode is not null)
        {
            Locks.OnClose(open.Program, open.File);
        }
    }

    [Replaces(FileDetours.Streams, "Lock")]
    private static void Lock(SafeFileHandle handle, bool canWrite, long position, long length)
    {
        // Only a file of the disk has locks on ranges. One that is too large to be copied can have no writer either.
        if (InterceptedRun.Current.Part<RealReaders>().Find(handle) is { File: { Inode: null } real })
        {
            _ = FileCalls.Overlay.CopyUp(real.Path);
        }

        if (RangeOf(handle, position, length, isExclusive: canWrite) is not { } range)
        {
            return;
        }

        while (Locks.FindConflict(range) is { Owner: MachineProgram owner } held)
        {
            FileCalls.Check(owner.IsAlive ? ErrorNumber.TryAgain : 0, $"{FileDetours.PathOf(handle)}");
            Locks.OnClose(owner, held.File);
        }

        Locks.Set(range, locks: true);
    }

    [Replaces(FileDetours.Streams, "Unlock")]
    private static void Unlock(SafeFileHandle handle, long position, long length)
    {
        if (RangeOf(handle, position, length, isExclusive: false) is { } range)
        {
            Locks.Set(range, locks: false);
        }
    }

    // A length of 0 means all that follows.
    private static RecordLocks.Range? RangeOf(SafeFileHandle handle, long position, long length, bool isExclusive) =>
        FileDetours.Find(handle) is not { File.Inode: not null } open ? null
            : new(open.Program, ProcessId: 0, open.File, position, length == 0 || length > long.MaxValue - position ? long.MaxValue
                : position + length, isExclusive);

    private sealed class Held
    {
        // FileStream.Lock never waits.
        public RecordLocks Locks { get; } = new(wake: static () => { });
    }
}
