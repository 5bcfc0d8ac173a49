// The monotonic clock of .NET is CLOCK_MONOTONIC on Linux and CLOCK_UPTIME_RAW on macOS: both stand still while the machine is suspended.
// A lease that is counted on such a clock outlives the suspension, while the other machines have long elected another leader. So
// GetTimestamp asks the clocks that go on. On Windows QueryPerformanceCounter, which .NET uses, goes on by itself.
//
// Timers stay those of .NET: they count the time in which the machine runs, so after a suspension they fire late, never early.

using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.Runtime.Production;

/// <summary>The real clock. Its monotonic time includes the time in which the machine was suspended.</summary>
internal sealed partial class BootTimeClock : TimeProvider
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    /// <summary>CLOCK_BOOTTIME of Linux. The vDSO answers it, as it does CLOCK_MONOTONIC.</summary>
    private const int LinuxBootTime = 7;

    /// <summary>CLOCK_MONOTONIC_RAW of macOS, which is mach_continuous_time in nanoseconds.</summary>
    private const int MacOSMonotonicRaw = 4;

    public override long TimestampFrequency =>
        OperatingSystem.IsLinux() || OperatingSystem.IsMacOS() ? NanosecondsPerSecond : base.TimestampFrequency;

    public override long GetTimestamp()
    {
        if (OperatingSystem.IsLinux())
        {
            return ReadBootTime();
        }

        return OperatingSystem.IsMacOS() ? ReadContinuousTime() : base.GetTimestamp();
    }

    // Not inlined, as the next one: the compiler resolves such a call with the method that it stands in, on systems that lack it too.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static long ReadContinuousTime() => (long)ReadNanoseconds(MacOSMonotonicRaw);

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static unsafe long ReadBootTime()
    {
        TimeSpecification time;
        if (ReadTime(LinuxBootTime, &time) != 0)
        {
            throw new PlatformNotSupportedException("this kernel has no CLOCK_BOOTTIME, which Linux has since version 2.6.39");
        }

        return ((long)time.Seconds * NanosecondsPerSecond) + time.Nanoseconds;
    }

    // Both return within nanoseconds and call nothing back: the transition of the garbage collector would cost more than the call.
    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    [SuppressGCTransition]
    private static unsafe partial int ReadTime(int clock, TimeSpecification* time);

    [LibraryImport("libc", EntryPoint = "clock_gettime_nsec_np")]
    [SuppressGCTransition]
    private static partial ulong ReadNanoseconds(int clock);

    /// <summary>struct timespec: both fields have the width of a pointer.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct TimeSpecification
    {
        public nint Seconds;
        public nint Nanoseconds;
    }
}
