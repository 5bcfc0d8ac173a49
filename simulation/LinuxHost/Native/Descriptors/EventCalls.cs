using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>The calls of eventfd, signalfd and timerfd.</summary>
internal static class EventCalls
{
    public static void Register(CallTable table)
    {
        table.Add("eventfd", static call => OpenCounter(call, flags: 0));
        table.Add("eventfd2", static call => OpenCounter(call, call.B));
        table.Add("signalfd", static call => OpenSignals(call, flags: 0));
        table.Add("signalfd4", static call => OpenSignals(call, call.D));
        table.Add("timerfd_create", OpenTimer);
        table.Add<TimerFile>("timerfd_settime", SetTimer);
        table.Add<TimerFile>("timerfd_gettime", static (call, timer) => WriteTimer(call, timer, call.B));
        table.Add("timerfd_settime timerfd_gettime", static call => DescriptorCalls.Mismatch(call, ErrorNumber.InvalidArgument));
    }

    /// <summary>Repeats a read or write while it would block.</summary>
    public static async ValueTask<long> TransferAsync(SystemCall call, EventFile file, Buffers buffers, bool writes)
    {
        long result;
        while ((result = writes ? file.Write(buffers) : file.Read(call.Thread, buffers)) == -ErrorNumber.TryAgain && !file.IsNonBlocking)
        {
            // A write that does not fit waits for a read, which makes the counter unreadable.
            Func<bool> until = () => (file.Poll(call.Thread) & PollEvents.In) == 0 == writes;
            if (await call.Thread.WaitAsync(until, "an event") == WaitResult.Interrupted)
            {
                return call.Thread.Interrupted(mayRestart: true);
            }
        }

        return result;
    }

    private static long OpenCounter(SystemCall call, long flags)
    {
        const int Semaphore = 1;
        return DescriptorCalls.Open(call, new EventCounter(call.Program, (uint)call.A, (flags & Semaphore) != 0), flags & ~Semaphore);
    }

    private static long OpenSignals(SystemCall call, long flags)
    {
        if (call.C != sizeof(ulong))
        {
            return -ErrorNumber.InvalidArgument;
        }

        ulong mask = call.Thread.Read<ulong>(call.B);
        if ((int)call.A == -1)
        {
            return DescriptorCalls.Open(call, new SignalFile(call.Program) { Mask = mask }, flags);
        }

        if (call.Process.Descriptors.Get<SignalFile>((int)call.A) is not { } file)
        {
            return DescriptorCalls.Mismatch(call, ErrorNumber.InvalidArgument);
        }

        file.Mask = mask;
        call.Program.CheckWaits();
        return (int)call.A;
    }

    private static long OpenTimer(SystemCall call)
    {
        const int RealTime = 0, Monotonic = 1, BootTime = 7;
        return (int)call.A is RealTime or Monotonic or BootTime
            ? DescriptorCalls.Open(call, new TimerFile(call.Program, isWallClock: (int)call.A == RealTime), call.B)
            : -ErrorNumber.InvalidArgument;
    }

    private static long SetTimer(SystemCall call, TimerFile timer)
    {
        const int Absolute = 1, KnownFlags = 3;
        TimerSetting setting = call.Thread.Read<TimerSetting>(call.C);
        (long interval, long value) = (setting.Interval.ToNanoseconds(), setting.Value.ToNanoseconds());
        if (interval < 0 || value < 0 || ((int)call.B & ~KnownFlags) != 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        long result = call.D == 0 ? 0 : WriteTimer(call, timer, call.D);
        timer.Set(value, interval, (call.B & Absolute) != 0);
        return result;
    }

    private static long WriteTimer(SystemCall call, TimerFile timer, long address)
    {
        call.Thread.Write(address, new TimerSetting(TimeValue.Of(timer.Interval), TimeValue.Of(timer.Remaining)));
        return 0;
    }

    private readonly record struct TimerSetting(TimeValue Interval, TimeValue Value);
}
