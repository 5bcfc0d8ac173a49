// A machine's clocks. The monotonic clock runs at its own rate and never goes back, even across reboots. The wall clock is the monotonic
// clock plus an offset, and jumps when the scenario requests it. During a suspension the monotonic clock may freeze while the wall clock
// continues. Only integer arithmetic is used, so results are identical on every computer.

using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

/// <summary>The wall and monotonic clock of a machine.</summary>
public sealed class MachineClock
{
    private const long Million = 1_000_000;
    private readonly World _world;
    private long _rateBaseWorld;
    private long _rateBaseLocal;
    private long _wallOffset;
    private int _drift;
    private bool _standsStill;

    internal MachineClock(World world, MachineOptions options)
    {
        _world = world;
        _wallOffset = options.WallClockOffset.Ticks;
        _drift = options.ClockDriftPartsPerMillion;
        _rateBaseWorld = world.Scheduler.NowTicks;
        _rateBaseLocal = _rateBaseWorld;
    }

    /// <summary>Monotonic time in ticks of 100 ns.</summary>
    public long MonotonicTicks
    {
        get
        {
            long elapsed = _standsStill ? 0 : _world.Scheduler.NowTicks - _rateBaseWorld;
            return _drift == 0 ? _rateBaseLocal + elapsed : _rateBaseLocal + elapsed + (long)((Int128)elapsed * _drift / Million);
        }
    }

    /// <summary>Wall time.</summary>
    public DateTimeOffset WallTime => _world.Options.Start.AddTicks(MonotonicTicks + MissedTicks + _wallOffset);

    /// <summary>The time of past suspensions that <see cref="MonotonicTicks"/> has not counted.</summary>
    internal long MissedTicks { get; private set; }

    /// <summary>Whether its rate is so wrong that its timeouts no longer match those of other machines.</summary>
    internal bool DriftsFar => Math.Abs(_drift) > 50_000;

    /// <summary>Moves the wall clock. The monotonic clock is unaffected.</summary>
    public void Jump(Machine machine, TimeSpan by)
    {
        _wallOffset += by.Ticks;
        _world.CountFault("clock.jump");
        _world.Trace.Emit(TraceKind.ClockJump, machine, by.Ticks);
    }

    /// <summary>Changes the rate of both clocks, and so of the timers that are running.</summary>
    public void SetDrift(Machine machine, int partsPerMillion)
    {
        Rebase();
        machine.Process?.FollowClockRate(Million + _drift, Million + partsPerMillion);
        _drift = partsPerMillion;
        machine.Process?.Disturbances.Note(Disturbance.OfProcess);
        _world.CountFault("clock.drift");
        _world.Trace.Emit(TraceKind.ClockDrift, machine, partsPerMillion);
    }

    /// <summary>Freezes the monotonic clock, like CLOCK_MONOTONIC in a suspended machine.</summary>
    internal void Freeze()
    {
        Rebase();
        _standsStill = true;
    }

    /// <summary>Resumes the monotonic clock where it stopped. The wall clock includes the suspension.</summary>
    internal void Unfreeze()
    {
        Rebase();
        _standsStill = false;
    }

    /// <summary>Converts a duration on this clock to world time, rounding up so that a wait is never too short.</summary>
    internal long ToWorldTicks(long localTicks) =>
        _drift == 0 ? localTicks : (long)((((Int128)localTicks * Million) + Million + _drift - 1) / (Million + _drift)) + 1;

    private void Rebase()
    {
        long now = _world.Scheduler.NowTicks;
        _rateBaseLocal = MonotonicTicks;
        MissedTicks += _standsStill ? now - _rateBaseWorld : 0;
        _rateBaseWorld = now;
    }
}
