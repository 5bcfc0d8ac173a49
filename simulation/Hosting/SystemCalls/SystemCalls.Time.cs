namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const long NanosecondsPerTick = 100;
    private const int ClockReadNanoseconds = 20;

    // Programs take a timestamp of zero for none, so the machine was started an hour before the run.
    private const long UptimeTicks = TimeSpan.TicksPerHour;

    public static ulong GetTimestamp(ref bool real)
    {
        real = Caller is null;
        return real ? 0 : (ulong)((ReadClock().GetTimestamp() + UptimeTicks) * NanosecondsPerTick);
    }

    public static long GetLowResolutionTimestamp(ref bool real)
    {
        real = Caller is null;
        return real ? 0 : (ReadClock().GetTimestamp() + UptimeTicks) / TimeSpan.TicksPerMillisecond;
    }

    public static long GetSystemTimeAsTicks(ref bool real)
    {
        real = Caller is null;
        return real ? 0 : (ReadClock().GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks;
    }

    public static void GetNonCryptographicallySecureRandomBytes(byte* buffer, int length, ref bool real)
    {
        if (Caller is { } process)
        {
            process.Randomness.NextBytes(new Span<byte>(buffer, length));
            return;
        }

        real = true;
    }

    public static int GetCryptographicallySecureRandomBytes(byte* buffer, int length, ref bool real)
    {
        GetNonCryptographicallySecureRandomBytes(buffer, length, ref real);
        return 0;
    }

    /// <summary>Of the library for cryptography, which answers 1 for success.</summary>
    public static int GetRandomBytes(byte* buffer, int length, ref bool real)
    {
        GetNonCryptographicallySecureRandomBytes(buffer, length, ref real);
        return 1;
    }

    // So that a loop that only watches the clock ends.
    private static TimeProvider ReadClock()
    {
        s_threads!.CountBusyTime(ClockReadNanoseconds);
        return Caller!.Platform.Clock;
    }
}
