using System.Diagnostics;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Time;

/// <summary>Gives the timers, the clocks and the time zone of .NET to the machine whose code is running.</summary>
internal static class TimeDetours
{
    private const string Zones = "System.TimeZoneInfo/CachedData";

    // Much code takes a timestamp of zero for "not set".
    private const long TicksAtStart = TimeSpan.TicksPerHour;

    private static InterceptedRun Run => InterceptedRun.Current;

    [Detour(RuntimeTimers.TypeName, "Change")]
    private static bool ChangeTimer(object timer, uint dueMilliseconds, uint periodMilliseconds, out bool result)
    {
        Run.World.Watchdog?.Interrupt();
        if (result = !RuntimeTimers.StaysReal(timer))
        {
            Run.Part<ProcessTimers>().Change(Run.Process.Incarnation, timer, dueMilliseconds, periodMilliseconds);
        }

        return result;
    }

    [Detour("System.Threading.TimerQueue", "DeleteTimer")]
    private static void DeleteTimer(object queue, object timer) => Run.Part<ProcessTimers>().Delete(timer);

    [Replaces("System.DateTime", "get_UtcNow")]
    private static DateTime GetUtcNow() => ReadClock().WallTime.UtcDateTime;

    [Replaces("System.Diagnostics.Stopwatch", "GetTimestamp")]
    private static long GetTimestamp() => (TicksAtStart + ReadClock().MonotonicTicks) * (Stopwatch.Frequency / TimeSpan.TicksPerSecond);

    [Replaces("System.Environment", "get_TickCount64")]
    private static long GetTickCount64() => (TicksAtStart + ReadClock().MonotonicTicks) / TimeSpan.TicksPerMillisecond;

    [Replaces("System.Environment", "get_TickCount")]
    private static int GetTickCount() => (int)GetTickCount64();

    [Replaces(Zones, "get_Local")]
    private static TimeZoneInfo GetLocalZone() => Run.Process.Part<LocalZone>().Value;

    [Replaces(Zones, "GetCorrespondingKind")]
    private static DateTimeKind GetKind(object cache, TimeZoneInfo zone) => ReferenceEquals(zone, TimeZoneInfo.Utc) ? DateTimeKind.Utc
        : ReferenceEquals(zone, GetLocalZone()) ? DateTimeKind.Local : DateTimeKind.Unspecified;

    // .NET would keep the offset for the whole real process.
    [Replaces(Zones, "GetLocalDateTimeNowTicks")]
    private static long GetLocalTicks(object cache, DateTime utc, out bool isAmbiguous)
    {
        isAmbiguous = GetLocalZone().IsAmbiguousTime(utc) && GetLocalZone().IsDaylightSavingTime(utc);
        return utc.Ticks + GetLocalZone().GetUtcOffset(utc).Ticks;
    }

    private static MachineClock ReadClock()
    {
        InterceptedRun run = Run;
        run.World.Watchdog?.Interrupt();
        run.Part<Readings>().Add(run);
        return run.Process.Machine.Clock;
    }

    // .NET tells the local zone from UTC by its identity.
    private sealed class LocalZone
    {
        public TimeZoneInfo Value { get; } = (TimeZoneInfo)InterceptedRun.Copy(Run.Process.TimeZone);
    }

    // The clock stands still within a step. Code that polls it would never end, so after a thousand readings each takes 100 ns, about as
    // long as a real one. After a million, each takes longer. Time passes in strides, so that one more reading by a cache changes nothing.
    // The loop may also wait for another thread, so it pauses now and then.
    private sealed class Readings
    {
        private const int Stride = 1000;
        private const int ReadingsPerPause = 20_000;
        private const int ReadingsPerTick = 1_000_000;

        private (long Turn, int Count) _latest;

        public void Add(InterceptedRun run)
        {
            Scheduler scheduler = run.World.Scheduler;
            int count = _latest.Turn == scheduler.Turn ? _latest.Count + 1 : 1;
            if (count > Stride && count % Stride == 0)
            {
                scheduler.Elapse(Stride * (1 + (count / ReadingsPerTick)));
            }

            if (count % ReadingsPerPause == 0 && run.Waits.CanPause)
            {
                run.Waits.Pause();
            }

            _latest = (scheduler.Turn, count);
        }
    }
}
