namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const long NanosecondsPerTick = 100;
    private const int ClockReadNanoseconds = 20;

    // Programs treat a zero timestamp as unset, so the machine appears to have booted an hour before the run.
    private const long UptimeTicks = TimeSpan.TicksPerHour;

    public static ulong GetTimestamp(ref bool real)
    {
        real = Caller is null;
        return real ? 0 : (ulong)((ReadClock().GetTimestamp() + UptimeTicks) * NanosecondsPerTick);
    }

    public static long GetLowResolutionTimestamp(ref bool real)
    {
        real = Caller is null;
        if (real)
        {
            return 0;
        }

        s_threads!.CountBusyTime(ClockReadNanoseconds);
        return (Caller!.Timing.CoarseTicks + UptimeTicks) / TimeSpan.TicksPerMillisecond;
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

    /// <summary>A call of the cryptography library, which returns 1 on success.</summary>
    public static int GetRandomBytes(byte* buffer, int length, ref bool real)
    {
        GetNonCryptographicallySecureRandomBytes(buffer, length, ref real);
        return 1;
    }

    // Each read costs virtual time, so that a loop that only polls the clock terminates.
    private static TimeProvider ReadClock()
    {
        s_threads!.CountBusyTime(ClockReadNanoseconds);
        return Caller!.Platform.Clock;
    }
}
