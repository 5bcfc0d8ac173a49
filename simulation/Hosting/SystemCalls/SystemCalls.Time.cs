using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const long NanosecondsPerTick = 100;
    private const int ClockReadNanoseconds = 20;

    // Programs treat a zero timestamp as unset, so the machine appears to have booted an hour before the run.
    private const long UptimeTicks = TimeSpan.TicksPerHour;

    public static ulong GetTimestamp(ref bool real)
    {
        real = Caller.Process is null;
        return real ? 0 : (ulong)((ReadClock().GetTimestamp() + UptimeTicks) * NanosecondsPerTick);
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

    /// <summary>Seeds a new <see cref="Random"/>.</summary>
    public static void GetNonCryptographicallySecureRandomBytes(byte* buffer, int length, ref bool real)
    {
        // A warm process runs some class constructors only in its first run, such as that of the cache of regular expressions. They must
        // not consume the program's random numbers.
        if (Caller.Process is not null && Caller.Unsimulated(IsInInitializerThatRunsOnce))
        {
            new Span<byte>(buffer, length).Fill(1);
            return;
        }

        FillRandomly(buffer, length, ref real);
    }

    public static int GetCryptographicallySecureRandomBytes(byte* buffer, int length, ref bool real)
    {
        FillRandomly(buffer, length, ref real);
        return 0;
    }

    /// <summary>A call of the cryptography library, which returns 1 on success.</summary>
    public static int GetRandomBytes(byte* buffer, int length, ref bool real)
    {
        FillRandomly(buffer, length, ref real);
        return 1;
    }

    private static void FillRandomly(byte* buffer, int length, ref bool real)
    {
        real = Caller.Process is null;
        Caller.Process?.Randomness.NextBytes(new Span<byte>(buffer, length));
    }

    private static bool IsInInitializerThatRunsOnce() =>
        Array.Exists(new StackTrace().GetFrames(), static frame => frame.GetMethod() is ConstructorInfo { IsStatic: true } initializer
            && !StaticsRewriter.Applies(initializer.Module.Assembly.GetName().Name!));

    // Each read costs virtual time, so that a loop that only polls the clock terminates.
    private static TimeProvider ReadClock()
    {
        Caller.Threads.CountBusyTime(ClockReadNanoseconds);
        return Caller.Process!.Platform.Clock;
    }
}
