// A rule such as "a member that answers is not treated as dead" holds during faults too, for the machines that they have spared. A plan
// cannot tell which those are: many faults strike at random, and their effects outlast them. So each process and each link records when it
// was really held up.

namespace SimGraph.Simulation.Kernel;

/// <summary>When a pause, a starvation, a slow or failed call or a chance point has held up one process. Times are in ticks.</summary>
internal sealed class Disturbances(World world)
{
    private long _processUntil = long.MinValue;
    private long _anyUntil = long.MinValue;
    private int _lasting;

    /// <summary>When the first one of any kind began.</summary>
    public long FirstAt { get; private set; } = long.MaxValue;

    /// <summary>Records one that lasts from now for the given time.</summary>
    public void Note(Disturbance kind, long ticks = 0)
    {
        long now = world.Scheduler.NowTicks;
        FirstAt = Math.Min(FirstAt, now);
        _anyUntil = Math.Max(_anyUntil, now + ticks);
        _processUntil = kind == Disturbance.OfProcess ? Math.Max(_processUntil, now + ticks) : _processUntil;
    }

    /// <summary>Records a wait of the process whose length is not known yet, until it ends.</summary>
    public async Task NoteWhileAsync(Task wait)
    {
        _lasting++;
        Note(Disturbance.OfProcess);
        try
        {
            await wait;
        }
        finally
        {
            _lasting--;
            Note(Disturbance.OfProcess);
        }
    }

    /// <summary>Records a call that begins now, if it takes longer than <see cref="World.ToleratedDelay"/>.</summary>
    public void NoteDelay(long ticks)
    {
        if (ticks > world.ToleratedDelay.Ticks)
        {
            Note(Disturbance.OfProcess, ticks);
        }
    }

    /// <summary>When the last one has ended or will end, counting this kind and graver ones.</summary>
    public long Until(Disturbance least) => _lasting > 0 ? long.MaxValue : least == Disturbance.OfProcess ? _processUntil : _anyUntil;
}
