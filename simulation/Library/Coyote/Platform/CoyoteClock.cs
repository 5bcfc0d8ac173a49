// Time advances only when a scenario advances it. A timer callback runs on the stack of the task that advanced the clock, so Coyote chooses
// its place in the schedule.

using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Hooks.Patched;

namespace SimGraph.Coyote.Platform;

/// <summary>A virtual clock driven by the scenario. Thread-safe.</summary>
internal sealed class CoyoteClock : TimeProvider
{
    private readonly object _gate = new();
    private readonly List<VirtualTimer> _timers = [];
    private long _nowTicks;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <summary>Timers that would still fire.</summary>
    internal int PendingTimers
    {
        get
        {
            lock (_gate)
            {
                return _timers.Count;
            }
        }
    }

    /// <summary>For the conditions that Coyote's scheduler evaluates, which must contain no scheduling point.</summary>
    internal bool HasTimers => ((System.Collections.ICollection)_timers).Count > 0;

    /// <summary>
    /// The time until the earliest timers, and the shortest of their stalls. Null unless all of them may overtake running work. It
    /// contains no scheduling point.
    /// </summary>
    internal (TimeSpan Left, TimeSpan Stall, ScheduleTimer? Source)? Earliest
    {
        get
        {
            VirtualTimer? first = _timers.MinBy(static timer => (timer.DueTicks, timer.Stall));
            return first is { Stall: { } stall } ? (TimeSpan.FromTicks(first.DueTicks - _nowTicks), stall, first.Source) : null;
        }
    }

    public override long GetTimestamp()
    {
        lock (_gate)
        {
            return _nowTicks;
        }
    }

    public override DateTimeOffset GetUtcNow() => new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero).AddTicks(GetTimestamp());

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new VirtualTimer(this, callback, state);
        timer.Source = new ScheduleTimer(timer, callback, state, StepLog.LastPlace);
        timer.Change(dueTime, period);
        return timer;
    }

    /// <inheritdoc cref="ScheduleTime.CreateTimer" />
    internal ITimer CreateOvertakingTimer(Action callback, TimeSpan stall, ScheduleTimer? source) =>
        new VirtualTimer(this, _ => callback(), state: null) { Stall = stall, Source = source };

    /// <summary>The timers of the code under test that would still fire. It contains no scheduling point.</summary>
    internal ScheduleTimer[] SetTimers() => [.. _timers.Select(static timer => timer.Source).OfType<ScheduleTimer>()];

    /// <summary>Advances time to the earliest timer due within the horizon and fires it. Returns false if there is none.</summary>
    internal bool FireNext(TimeSpan horizon)
    {
        VirtualTimer? next;
        lock (_gate)
        {
            next = _timers.MinBy(timer => timer.DueTicks);
            if (next is null || next.DueTicks > _nowTicks + horizon.Ticks)
            {
                return false;
            }

            AdvanceTo(next);
        }

        next.Fire();
        return true;
    }

    /// <summary>Advances time to the earliest timer, and returns the callbacks of all that are due then.</summary>
    internal Action[] AdvanceToEarliest()
    {
        lock (_gate)
        {
            VirtualTimer[] due = [.. _timers.GroupBy(static timer => timer.DueTicks).MinBy(static same => same.Key)?.ToArray() ?? []];
            Array.ForEach(due, AdvanceTo);
            return Array.ConvertAll(due, static timer => (Action)timer.Fire);
        }
    }

    private void AdvanceTo(VirtualTimer timer)
    {
        _nowTicks = Math.Max(_nowTicks, timer.DueTicks);
        if (timer.PeriodTicks > 0)
        {
            timer.DueTicks = _nowTicks + timer.PeriodTicks;
        }
        else
        {
            _timers.Remove(timer);
        }
    }

    private sealed class VirtualTimer(CoyoteClock clock, TimerCallback callback, object? state) : ITimer
    {
        private bool _disposed;

        internal ScheduleTimer? Source { get; set; }

        /// <summary>Null if the timer fires only when all tasks wait.</summary>
        internal TimeSpan? Stall { get; init; }

        internal long DueTicks { get; set; }

        internal long PeriodTicks { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (clock._gate)
            {
                if (_disposed)
                {
                    return false;
                }

                clock._timers.Remove(this);
                if (dueTime != Timeout.InfiniteTimeSpan)
                {
                    DueTicks = clock._nowTicks + dueTime.Ticks;
                    PeriodTicks = period == Timeout.InfiniteTimeSpan ? 0 : period.Ticks;
                    clock._timers.Add(this);
                }

                return true;
            }
        }

        public void Dispose()
        {
            lock (clock._gate)
            {
                _disposed = true;
                clock._timers.Remove(this);
            }
        }

        public async ValueTask DisposeAsync()
        {
            Dispose();
            await Task.CompletedTask;
        }

        internal void Fire() => callback(state);
    }
}
