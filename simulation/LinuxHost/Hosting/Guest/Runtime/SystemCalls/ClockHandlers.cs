using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Reads the clocks of the simulated machine.</summary>
internal static class ClockHandlers
{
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

        Caller.Process!.BusyLoops.OnCoarseReading();
        return (Caller.Process!.Timing.CoarseTicks + UptimeTicks) / TimeSpan.TicksPerMillisecond;
    }

    public static long GetSystemTimeAsTicks(ref bool real)
    {
        real = Caller.Process is null;
        return real ? 0 : (ReadClock().GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks;
    }

    private static TimeProvider ReadClock()
    {
        HostedProcess process = Caller.Process!;
        process.BusyLoops.OnPreciseReading();
        return process.Platform.Clock;
    }
}
