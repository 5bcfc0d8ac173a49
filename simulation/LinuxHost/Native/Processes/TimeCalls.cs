using System.Runtime.InteropServices;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The calls that read clocks and sleep. All times are in nanoseconds.</summary>
internal static class TimeCalls
{
    public const long Second = 1_000_000_000;
    public const int Microsecond = 1000;
    public const int IsAbsolute = 1;

    // By default, Linux lets a sleep last this much longer. It also keeps loops of tiny sleeps cheap.
    private const long Slack = 50 * Microsecond;

    public static void Register(CallTable table)
    {
        table.Add("clock_gettime", static call =>
            ReadClock(call.Process, call.A) is { } time ? WriteTime(call.Thread, call.B, time) : -ErrorNumber.InvalidArgument);
        table.Add("clock_getres", static call =>
            ReadClock(call.Process, call.A) is null ? -ErrorNumber.InvalidArgument : WriteTime(call.Thread, call.B, 1));
        table.Add("gettimeofday", static call =>
            WriteTime(call.Thread, call.A, call.Program.WallTime, Microsecond) + call.Thread.WriteOptional(call.B, 0));
        table.Add("time", static call =>
            call.Thread.WriteOptional(call.A, call.Program.WallTime / Second) + (call.Program.WallTime / Second));
        table.AddBlocking("nanosleep", static call => SleepAsync(call with { A = 1, B = 0, C = call.A, D = call.B }));
        table.AddBlocking("clock_nanosleep", SleepAsync);
        table.AddBlocking("sched_yield", static async call =>
        {
            await call.Thread.WaitAsync(null, "a processor", call.Program.After(Slack), isInterruptible: false);
            return 0;
        });
    }

    /// <summary>Returns null for an unknown clock.</summary>
    public static long? ReadClock(NativeProcess process, long clock) => (int)clock switch
    {
        0 or 5 or 8 or 11 => process.Program.WallTime,
        1 or 4 or 6 => process.Program.Now,
        7 or 9 => process.Program.Now + (process.Program.Machine.Clock.MissedTicks * TimeSpan.NanosecondsPerTick),
        2 or 3 or < 0 => process.CpuTime,
        _ => null,
    };

    /// <summary>Reads a <c>timespec</c>, or a <c>timeval</c> with <see cref="Microsecond"/>. Returns -1 if it is invalid.</summary>
    public static long ReadTime(NativeThread thread, long address, int unit = 1)
    {
        Span<long> time = stackalloc long[2];
        thread.Read(address, MemoryMarshal.AsBytes(time));
        return time[0] < 0 || (ulong)time[1] >= (ulong)(Second / unit) ? -1
            : (Math.Min(time[0], (long.MaxValue / Second) - 1) * Second) + (time[1] * unit);
    }

    private static long WriteTime(NativeThread thread, long address, long time, int unit = 1) =>
        thread.WriteOptional(address, time / Second, time % Second / unit);

    private static async ValueTask<long> SleepAsync(SystemCall call)
    {
        (NativeThread thread, NativeProgram program) = (call.Thread, call.Program);
        if (ReadClock(call.Process, call.A) is not { } now || ReadTime(thread, call.C) is not (>= 0 and long time))
        {
            return -ErrorNumber.InvalidArgument;
        }

        bool isAbsolute = (call.B & IsAbsolute) != 0;
        long deadline = program.After(time - (isAbsolute ? now : 0) + Slack);
        return await thread.WaitAsync(null, "the end of a sleep", deadline) == WaitResult.TimedOut ? 0
            : WriteTime(thread, isAbsolute ? 0 : call.D, Math.Max(0, deadline - Slack - program.Now)) - ProcessErrors.Interrupted;
    }
}
