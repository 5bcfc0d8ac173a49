// The monotonic clock of .NET is CLOCK_MONOTONIC on Linux and CLOCK_UPTIME_RAW on macOS, and both stop while the machine is suspended. A
// lease measured on such a clock would survive a suspension, long after the other machines have elected a new leader. GetTimestamp
// therefore reads clocks that keep counting. On Windows, .NET uses QueryPerformanceCounter, which already does.
//
// Timers remain those of .NET. They count only running time, so after a suspension they fire late, never early.

using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.Runtime.Production;

/// <summary>The real clock. Its monotonic time includes periods of suspension.</summary>
internal sealed partial class BootTimeClock : TimeProvider
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    /// <summary>CLOCK_BOOTTIME on Linux. Served by the vDSO, like CLOCK_MONOTONIC.</summary>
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

    // This method and the next are not inlined, because the JIT resolves a native call when it compiles the containing method, even on
    // systems that lack the function.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static long ReadContinuousTime() => (long)ReadNanoseconds(MacOSMonotonicRaw);

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static unsafe long ReadBootTime()
    {
        TimeSpecification time;
        if (ReadTime(LinuxBootTime, &time) != 0)
        {
            throw new PlatformNotSupportedException("this kernel has no CLOCK_BOOTTIME, which requires Linux 2.6.39 or later");
        }

        return ((long)time.Seconds * NanosecondsPerSecond) + time.Nanoseconds;
    }

    // Both calls return within nanoseconds and make no callbacks, so the GC transition would cost more than the call.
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
