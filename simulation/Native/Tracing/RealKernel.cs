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

    /// <exception cref="TracingException">The call fails.</exception>
    public static long Require(string name, long a, long b = 0, long c = 0, long d = 0, long e = 0) =>
        Require(Call(name, a, b, c, d, e), name);

    /// <summary>Returns the beginning of a file in /proc; nothing if its process has ended.</summary>
    public static string ReadText(string path)
    {
        const int Open = 2, BytesMax = 8192;
        byte* text = stackalloc byte[BytesMax];
        long file = Call(Open, path);
        long length = Call("read", file, (long)text, BytesMax);
        _ = Call(Close, file);
        return Encoding.UTF8.GetString(text, (int)Math.Max(0, length));
    }

    /// <summary>Kills and reaps a process with one thread, unless it is no longer a child of this process.</summary>
    public static void EndChild(int process)
    {
        const int AllKinds = 0x4000_0000, WithoutWaiting = 1, Interrupted = -4;
        if (process > 0 && Call(Wait, process, 0, AllKinds | WithoutWaiting) == 0 && Call(Kill, process, Signals.Kill) == 0)
        {
            while (Call(Wait, process, 0, AllKinds) == Interrupted)
            {
            }
        }
    }

    /// <summary>Gives a thread the affinity of the caller. If the kernel refuses, switches between the two are only slower.</summary>
    public static void ShareProcessorWith(int thread)
    {
        const int MaskBytes = 128;
        byte* mask = stackalloc byte[MaskBytes];
        if (Call("sched_getaffinity", 0, MaskBytes, (long)mask) is > 0 and var length)
        {
            _ = Call("sched_setaffinity", thread, length, (long)mask);
        }
    }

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
