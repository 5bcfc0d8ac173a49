using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Pauses a thread of a service before one access of a data race, until another thread makes the other access.</summary>
internal sealed class RaceReversal(Machine machine, ThreadControl threads, string delayed, string awaited)
{
    // A process loses no more time than through the stalls of a seed.
    private readonly PauseLimit _limit = new(count: 4);
    private (HostedThread Thread, PendingAccess Access)? _paused;
    private bool _isOvertaken;

    /// <summary>Returns whether the thread must <see cref="Pause"/> before the access.</summary>
    public bool Reach(HostedThread self, PendingAccess access)
    {
        if (_paused is not var (other, pending))
        {
            return access.Label.SequenceEqual(delayed) && machine.World.Now + InterruptionDraw.StallMax >= threads.Scheduling.ReversedAt
                && _limit.TryTake();
        }

        if (!_isOvertaken && access.Address == pending.Address && access.Label.SequenceEqual(awaited))
        {
            _isOvertaken = true;
            ServiceSwitches.NoteOverlap(machine, (other, delayed), (self, awaited));
        }

        return false;
    }

    public void Pause(HostedThread self, PendingAccess access)
    {
        (_paused, _isOvertaken) = ((self, access), false);
        threads.Suspend(InterruptionDraw.StallMax, () => _isOvertaken);
        _paused = null;
    }
}
