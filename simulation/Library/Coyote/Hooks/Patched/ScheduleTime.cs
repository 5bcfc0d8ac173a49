// Virtual time mostly stands still while a thread can run: otherwise every limit could expire at once, and correct code would fail. But a
// real thread can stall, and then a timeout overtakes its work. So half of the schedules let a few timers fire early, as long as all
// stalls together stay short. The timers of IPlatform.Clock never do, because tests rely on them to wait until all is quiet.
//
// Real timeouts take seconds, and so do the guards of tests. So in a few schedules a timeout overtakes its work by far more. A failed
// assertion is then what one would expect, and only a mistake counts, such as a task that is completed twice.

using SimGraph.Coyote.Platform;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Shows the clock of a schedule to .NET, and decides when it may advance although threads can run.</summary>
internal sealed class ScheduleTime
{
    // Much code takes a timestamp of zero for "not set".
    private const long TicksAtStart = TimeSpan.TicksPerHour;
    private const int FreeReadings = 1000;
    private const int BusyStepsMin = 500, LongStallFactor = 60;

    private readonly Schedule _schedule;
    private readonly CoyoteClock _clock;
    private readonly Random _chance;
    private readonly bool _allowsLongStall;
    private int _stallsLeft;
    private int _nextStallStep;
    private int _busySinceStep;
    private int _readings;
    private long _polledTicks;

    internal ScheduleTime(Schedule schedule, CoyoteClock clock, ulong seed, CoyoteTestOptions options)
    {
        (_schedule, _clock, _chance) = (schedule, clock, new Random((int)(seed >> 33)));
        (LongestStall, StepLimit) = (options.LongestStall, options.StepLimit);

        // None in half of the schedules, and else 1, 2, 4 or 8.
        _stallsLeft = _chance.Next(2) << _chance.Next(4);
        _allowsLongStall = (seed >> 20) % 3 == 0;
    }

    internal TimeSpan LongestStall { get; }

    internal int StepLimit { get; }

    /// <summary>The time that has passed while threads could run.</summary>
    internal TimeSpan Stalled { get; private set; }

    /// <summary>Whether a timer has overtaken running work by more than its stall allows, to end what seemed to be polling.</summary>
    internal bool HasExceededStall { get; private set; }

    /// <summary>Whether a timeout has overtaken running work by more than its stall allows, so that only a mistake counts.</summary>
    internal bool HasLongStall { get; private set; }

    internal TimeSpan Now => TimeSpan.FromTicks(_clock.GetTimestamp());

    /// <summary>Whether the earliest timers may fire now, even if threads can run.</summary>
    internal bool MayOvertake
    {
        get
        {
            if (_clock.Earliest is not (TimeSpan left, TimeSpan stall, var source))
            {
                return false;
            }

            // A thread that stays busy for long may be polling for the effect of a timer. Before it runs out of steps, any timer fires.
            int busySteps = _schedule.Steps - _busySinceStep;
            bool isPolling = busySteps > Math.Max(BusyStepsMin, StepLimit / 20);
            bool isChosen = _stallsLeft > 0 && _schedule.Steps >= _nextStallStep;
            bool fitsIntoStall = left <= stall - Stalled;
            bool overtakesRunningWork = fitsIntoStall && (isChosen || isPolling);
            return left == TimeSpan.Zero || RunsOutOfSteps || overtakesRunningWork
                || (isChosen && _allowsLongStall && left <= LongStallFactor * LongestStall && IsTimeout(source));
        }
    }

    private bool RunsOutOfSteps => _schedule.Steps - _busySinceStep > StepLimit / 2;

    /// <summary>Returns a timer that is not set yet.</summary>
    /// <param name="callback">Runs as a task of its own.</param>
    /// <param name="stall">How long the stalls of a schedule may be in total, so that this timer overtakes running work.</param>
    /// <param name="source">The timer of .NET that it backs; null for the limit of a blocking wait.</param>
    internal ITimer CreateTimer(Action callback, TimeSpan stall, ScheduleTimer? source = null)
    {
        _busySinceStep = _clock.Earliest is null ? _schedule.Steps : _busySinceStep;
        ChooseNextStall();
        return _clock.CreateOvertakingTimer(callback, stall, source);
    }

    internal bool IsSet(object timer) => Array.Exists(_clock.SetTimers(), set => set.Timer == timer);

    /// <summary>Advances to the earliest timers, and returns their callbacks.</summary>
    internal Action[] Advance(bool isOvertaking)
    {
        using ScheduleThread.Scope atomic = ScheduleThread.Current!.EnterScheduler();
        if (isOvertaking && _clock.Earliest is ({ Ticks: > 0 } left, TimeSpan stall, _))
        {
            HasExceededStall |= left > stall - Stalled && RunsOutOfSteps;
            HasLongStall |= left > stall - Stalled && !RunsOutOfSteps;
            Stalled += left;
            _stallsLeft--;
            StepLog.Add(StepKind.Wait, "lets a timer overtake running work", "the clock");
        }

        (_busySinceStep, _readings) = (_schedule.Steps, 0);
        ChooseNextStall();
        return _clock.AdvanceToEarliest();
    }

    /// <summary>Answers a reading of a clock. A loop that polls one would never end, so after many readings each takes some time.</summary>
    internal (DateTime Utc, long Ticks) Read(ScheduleThread thread)
    {
        thread.HasReadClock = true;
        _polledTicks += Math.Max(0, ++_readings - FreeReadings) * TimeSpan.TicksPerMicrosecond;
        return (_clock.GetUtcNow().UtcDateTime.AddTicks(_polledTicks), TicksAtStart + _clock.GetTimestamp() + _polledTicks);
    }

    // A test may sleep until its work has surely ended.
    private static bool IsTimeout(ScheduleTimer? timer) => timer is not null && !Delays.IsSleep(timer.State);

    // Short distances are the likeliest, but long ones occur too.
    private void ChooseNextStall() => _nextStallStep = _schedule.Steps + _chance.Next(1 << _chance.Next(9));
}
