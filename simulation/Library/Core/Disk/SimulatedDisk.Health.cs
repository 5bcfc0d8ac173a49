using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Disk;

/// <content>Reports whether faults affect the disk, so that native programs can skip calls that Linux answers from its caches.</content>
public sealed partial class SimulatedDisk
{
    /// <summary>Called before a call becomes the next opportunity for its kind of error.</summary>
    internal Action<DiskOperation>? CallMayFail { get; set; }

    /// <summary>Whether the disk is full or stalled, or fails every call of some kind.</summary>
    internal bool IsFaulty => IsFull || _requests.HasLasting || _stalls.UntilTicks(string.Empty) > _world.Scheduler.NowTicks;

    /// <summary>
    /// Increases with each event that can tear a write or damage a file. A full disk does not count: the program learns of that failure,
    /// and can remove what it has written.
    /// </summary>
    internal long TearingEvents { get; private set; }

    /// <summary>Whether a call is in flight.</summary>
    internal bool IsBusy => _inFlight.All.Count > 0;

    /// <summary>Called when a call of a process fails with an I/O error, or for lack of space.</summary>
    internal Action<Incarnation>? CallFailed { get; set; }

    internal void NoteFailure(Incarnation process, DiskException failure)
    {
        if (failure.Error is DiskError.Full or DiskError.InputOutput)
        {
            CallFailed?.Invoke(process);
        }
    }

    /// <summary>Whether no fault can strike a call that starts now, so that skipping the call skips no fault.</summary>
    /// <param name="error">The fault that fails this kind of call.</param>
    /// <param name="path">The path of the call.</param>
    internal bool IsUndisturbed(DiskFaultKind error, string path) =>
        !MayStrike(error) && !MayStrike(DiskFaultKind.BitRot) && !MayStrike(DiskFaultKind.Stall)
        && _stalls.UntilTicks(path) <= _world.Scheduler.NowTicks && !_world.Trace.Triggers.CountsSites;

    internal bool Fails(DiskOperation operation)
    {
        CallMayFail?.Invoke(operation);
        return Strikes(operation.Error, operation.Path, operation.MustFail);
    }

    /// <summary>Reads at once and without faults.</summary>
    internal int ReadCached(DiskInode inode, string path, long offset, Span<byte> buffer)
    {
        int count = inode.Visible.Read(offset, buffer);
        Emit(TraceKind.Read, offset, count, path);
        return count;
    }

    private bool MayStrike(DiskFaultKind kind) => _requests.IsPending(kind) || Faults.PartsPerMillion(kind) > 0;
}
