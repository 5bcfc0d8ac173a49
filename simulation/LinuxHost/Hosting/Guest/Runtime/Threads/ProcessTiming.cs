// The runtime's timers count with CLOCK_MONOTONIC_COARSE, which lags behind the precise clock by up to one tick of the kernel. A timer
// normally waits for its full time, and then for the tick. But if the timer thread wakes for another reason, it fires every timer whose
// tick has come, which is early by a Stopwatch. Sleeps and timeouts of the kernel are never early.
//
// For hosted programs, the seed also chooses whether the thread pool grows slowly, and whether timers are a few milliseconds early or late.
// In the profiles swarm and brutal, a ready thread may wait for up to 100 or 250 ms, respectively. The profile performance has 10
// processors, and none of these variations.

using SimGraph.Hosting.Threads;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Decides when the timers of a process fire, and when its threads stall.</summary>
internal sealed class ProcessTiming(Machine machine, Scheduling options)
{
    private const int StallsMax = 4;
    private const uint EarlyTimerOdds = 4;

    // Stalls are up to 2^14 steps apart. Each power of two is equally likely, so that both short and long programs meet some.
    private const uint StallGapBits = 14;
    private const uint StallScales = 3;

    private int _stalls;
    private uint? _untilStall;

    /// <summary>The monotonic time of the kernel's last tick.</summary>
    public long CoarseTicks => options.Tick > TimeSpan.Zero ? TickAtOrBefore(Now) : Now;

    public bool HasStalled => _stalls > 0;

    private long Now => machine.Clock.MonotonicTicks;

    /// <summary>Returns the time after which a sleep or timeout ends.</summary>
    public TimeSpan Timeout(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds) + DrawSlack();

    /// <summary>Returns the time after which the runtime's timer queue fires.</summary>
    public TimeSpan TimerDelay(int milliseconds)
    {
        if (options.Tick <= TimeSpan.Zero || milliseconds == 0)
        {
            return Timeout(milliseconds);
        }

        long requested = milliseconds * TimeSpan.TicksPerMillisecond;
        long due = Floor(CoarseTicks, TimeSpan.TicksPerMillisecond) + requested;
        long untilTick = TickAtOrBefore(due + options.Tick.Ticks - 1) - Now;
        bool waitsFullTime = untilTick < requested && Choose("hosted.timer.early", EarlyTimerOdds) < EarlyTimerOdds - 1;
        return TimeSpan.FromTicks(waitsFullTime ? requested : untilTick) + DrawSlack();
    }

    /// <summary>Called when a thread starts or continues. Returns the milliseconds for which it stalls, normally 0.</summary>
    public int DrawStall(HostedThread thread)
    {
        World world = machine.World;
        uint longest = (uint)options.StallMax.TotalMilliseconds;
        if (longest == 0 || _stalls == StallsMax || thread.Initializers > 0 || world.ChancePointsHealed
            || world.Options.Variation?.OmitsFaultsIn(world.Scheduler.Steps) is true)
        {
            return 0;
        }

        _untilStall ??= Choose("hosted.stall.gap", 2u << (int)Choose("hosted.stall.gap-scale", StallGapBits));
        if (_untilStall-- > 0)
        {
            return 0;
        }

        _untilStall = null;
        _stalls++;
        int milliseconds = 1 + (int)(Choose("hosted.stall.length", longest) >> (int)Choose("hosted.stall.length-scale", StallScales));
        world.CountFault("thread.stall");
        if (world.Trace.IsRecording)
        {
            world.Trace.Note(machine, "stall", $"{thread.Name} gets no processor for {milliseconds} ms");
        }

        ProgramCauses causes = thread.Process!.Causes;
        causes.Delays.Add(causes.Run.Add("thread.stall", machine), world.Now, world.Now + TimeSpan.FromMilliseconds(milliseconds));
        return milliseconds;
    }

    private static long Floor(long ticks, long unit) => ticks - (((ticks % unit) + unit) % unit);

    private long TickAtOrBefore(long ticks) => Floor(ticks - options.TickOffset.Ticks, options.Tick.Ticks) + options.TickOffset.Ticks;

    private TimeSpan DrawSlack() =>
        TimeSpan.FromTicks(options.TimerSlackMax > TimeSpan.Zero ? Choose("hosted.timer.slack", (uint)options.TimerSlackMax.Ticks) : 0);

    private uint Choose(string site, uint bound) => machine.World.Choose(machine.World.Site(site), machine, bound);
}
