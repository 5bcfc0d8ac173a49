using SimGraph.Runtime;
using SimGraph.Simulation.Kernel.Leaks;

namespace SimGraph.Simulation.Kernel;

/// <summary>A timer of one process. It is in the ledger while armed: until it is disposed or, if it is not periodic, has fired.</summary>
internal sealed class SimulatedTimer : ScheduledEvent, ITimer
{
    private static readonly TimeSpan LongestTime = TimeSpan.FromMilliseconds(0xFFFFFFFE);
    private readonly Incarnation _process;
    private readonly TimerCallback _callback;
    private readonly object? _state;
    private readonly SimulatedTask? _creator;
    private LedgerEntry? _entry;
    private TimeSpan _period;
    private long _armedAt;
    private long _ticksLeft;
    private bool _isHeld;
    private bool _isDisposed;

    internal Incarnation Process => _process;

    public SimulatedTimer(Incarnation process, TimerCallback callback, object? state)
    {
        _process = process;
        _callback = callback;
        _state = state;
        _creator = process.Rules is null ? null : process.World.Scheduler.Current;
        Source = (this, callback, state);
    }

    internal int OwnerIndex { get; set; }

    /// <summary>The timer as the program knows it, with its callback and the argument of that.</summary>
    internal (object Timer, Delegate Callback, object? State) Source { get; init; }

    /// <summary>Whether .NET has set the timer for itself, so that it calls no code of the user; null for other timers.</summary>
    internal Func<bool>? IsHousekeeping { get; init; }

    /// <summary>Whether nothing of the user waits for the timer, as for the timeout that has lost a <c>Task.WhenAny</c>.</summary>
    internal bool IsAbandoned => IsHousekeeping?.Invoke() ?? (_period <= TimeSpan.Zero && IdleTimers.IsAbandonedDelay(_state));

    public bool Change(TimeSpan dueTime, TimeSpan period)
    {
        CheckTime(dueTime, nameof(dueTime));
        CheckTime(period, nameof(period));
        if (_isDisposed || !_process.IsAlive)
        {
            return false;
        }

        _isHeld = false;
        _period = period;
        Disarm();
        if (dueTime != Timeout.InfiniteTimeSpan)
        {
            Arm(dueTime);
        }

        return true;
    }

    public void Dispose()
    {
        // The finalizer of a forgotten PeriodicTimer comes at a random moment, and must not hide the leak.
        if (!_process.World.Scheduler.IsOwnerThread)
        {
            return;
        }

        _isDisposed = true;
        _isHeld = false;
        if (_process.IsAlive)
        {
            Disarm();
        }
    }

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }

    internal void Suspend() => _ticksLeft = _process.World.Scheduler.TakeBack(this);

    internal void Resume() => _process.World.Scheduler.Schedule(this, _ticksLeft);

    /// <summary>Keeps the time that is left by the machine's own clock, rounded up, when the rate of that clock changes.</summary>
    internal void FollowRate(long former, long rate)
    {
        Scheduler scheduler = _process.World.Scheduler;
        (bool runs, long cause) = (IsScheduled, Cause);
        _ticksLeft = (long)((((Int128)(runs ? scheduler.TakeBack(this) : _ticksLeft) * former) + former) / rate) + 1;
        if (runs)
        {
            Resume();
            Cause = cause;
        }
    }

    internal void FireAfterResume()
    {
        if (_isHeld && _process.IsAlive)
        {
            _isHeld = false;
            _process.World.Scheduler.Schedule(this, 0);
        }
    }

    protected internal override void Fire()
    {
        if (_process.Machine.IsPaused)
        {
            _isHeld = true;
            _process.Clock.Hold(this);
            return;
        }

        _process.Rules?.TimerFires(_creator, _armedAt);
        bool repeats = _period > TimeSpan.Zero;
        string? stack = _entry?.CreationStack;
        Disarm();
        if (repeats)
        {
            Arm(_period);
            _entry!.CreationStack = stack;
        }

        _process.World.Scheduler.Fold((ulong)_process.World.Scheduler.NowTicks);
        SynchronizationContext.SetSynchronizationContext(_process.TimerContext);
        try
        {
            _callback(_state);
        }
        catch (Exception exception) when (_process.IsAlive && _process.IsExcused(exception))
        {
            _process.Machine.Abort(exception);
        }
    }

    private static void CheckTime(TimeSpan time, string name)
    {
        if (time != Timeout.InfiniteTimeSpan)
        {
            ArgumentOutOfRangeException.ThrowIfNegative(time.Ticks, name);
            ArgumentOutOfRangeException.ThrowIfGreaterThan(time, LongestTime, name);
        }
    }

    private void Arm(TimeSpan due)
    {
        Invariant.Check(_entry is null, "a timer is armed once at a time");
        _entry = _process.Ledger.Add(LedgerKind.Timer, "timer");
        _entry.Timer = this;
        _armedAt = _process.World.Scheduler.NowTicks;
        _process.Register(this);
        _process.Watch?.Note(Source, () => _entry is not null);
        _process.World.Scheduler.Schedule(this, _process.Machine.Clock.ToWorldTicks(due.Ticks));
    }

    private void Disarm()
    {
        if (_entry is null)
        {
            return;
        }

        _process.Ledger.Remove(_entry);
        _entry = null;
        _process.Unregister(this);
        _process.World.Scheduler.Cancel(this);
    }
}
