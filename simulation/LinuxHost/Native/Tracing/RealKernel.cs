using System.Runtime.InteropServices;
using System.Text;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>Makes real system calls in the simulator's own process.</summary>
internal static unsafe partial class RealKernel
{
    public const int Close = 3;
    public const int Map = 9;
    public const int Unmap = 11;
    public const int SignalAction = 13;
    public const int Wait = 61;
    public const int Kill = 62;
    public const int Truncate = 77;
    public const int Trace = 101;
    public const int Futex = 202;
    public const int ClockTime = 228;
    public const int KillThread = 234;
    public const int Pipe = 293;
    public const int CreateMemoryFile = 319;

    /// <summary>Returns the result, or a negated errno.</summary>
    public static long Call(long number, long a = 0, long b = 0, long c = 0, long d = 0, long e = 0, long f = 0) =>
        Invoke(number, a, b, c, d, e, f) is var result and not -1 ? result : -Marshal.GetLastPInvokeError();

    /// <summary>Makes a call whose first argument is a path.</summary>
    public static long Call(long number, string path, long b = 0, long c = 0)
    {
        fixed (byte* text = Encoding.UTF8.GetBytes(path + '\0'))
        {
            return Call(number, (long)text, b, c);
        }
    }

    public static long Call(string name, long a = 0, long b = 0, long c = 0, long d = 0, long e = 0) =>
        Call(CallNames.NumberOf(name), a, b, c, d, e);

    /// <summary>The CPU time of a process, or null if it has ended.</summary>
    public static TimeSpan? CpuTimeOf(int process)
    {
        const int SchedulerClock = 2;
        long* time = stackalloc long[2];
        return Call(ClockTime, (~process << 3) | SchedulerClock, (long)time) < 0 ? null
            : new TimeSpan((time[0] * TimeSpan.TicksPerSecond) + (time[1] / TimeSpan.NanosecondsPerTick));
    }

    /// <exception cref="TracingException">The result is an errno.</exception>
    public static long Require(long result, string what) =>
        result >= 0 ? result : throw new TracingException($"{what} failed: {Marshal.GetPInvokeErrorMessage((int)-result)}");

    [LibraryImport("libc", EntryPoint = "syscall", SetLastError = true)]
    private static partial long Invoke(long number, long a, long b, long c, long d, long e, long f);
}
