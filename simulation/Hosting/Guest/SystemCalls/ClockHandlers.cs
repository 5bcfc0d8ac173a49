using SimGraph.Hosting.Guest.Processes;

namespace SimGraph.Hosting.Guest.SystemCalls;

/// <summary>Reads the clocks of the simulated machine.</summary>
internal static class ClockHandlers
{
    private const int ClockReadNanoseconds = 20;

    // Programs treat a zero timestamp as unset, so the machine appears to have booted an hour before the run.
    private const long UptimeTicks = TimeSpan.TicksPerHour;

    public static ulong GetTimestamp(ref bool real)
    {
        real = Caller.Process is null;
        return real ? 0 : (ulong)((ReadClock().GetTimestamp() + UptimeTicks) * TimeSpan.NanosecondsPerTick);
    }

    public static long GetLowResolutionTimestamp(ref bool real)
    {
        real = Caller.Process is null;
        if (real)
        {
            return 0;
        }

        Caller.Threads.CountBusyTime(ClockReadNanoseconds);
        return (Caller.Process!.Timing.CoarseTicks + UptimeTicks) / TimeSpan.TicksPerMillisecond;
    }

    public static long GetSystemTimeAsTicks(ref bool real)
    {
        real = Caller.Process is null;
        return real ? 0 : (ReadClock().GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks;
    }

    // Each read costs virtual time, so that a loop that only polls the clock terminates.
    private static TimeProvider ReadClock()
    {
        Caller.Threads.CountBusyTime(ClockReadNanoseconds);
        return Caller.Process!.Platform.Clock;
    }
}
