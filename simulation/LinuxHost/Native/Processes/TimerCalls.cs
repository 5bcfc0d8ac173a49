using SimGraph.Posix;
using static SimGraph.Hosting.Native.Processes.TimeCalls;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The timers that send signals. Those that measure CPU time never fire, because computation takes no virtual time.</summary>
internal static class TimerCalls
{
    /// <summary>The key of the timer of <c>alarm</c> and <c>setitimer</c> in <see cref="NativeProcess.Timers"/>.</summary>
    public const int AlarmId = -1;

    private const int RealTime = 0;
    private const int TimeBytes = 16;

    // The id of a timer includes its clock, which an absolute time refers to.
    private const int Clocks = 16;

    public static void Register(CallTable table)
    {
        table.Add("alarm", Alarm);
        table.Add("getitimer", static call =>
            Write(call.Thread, call.B, (int)call.A == RealTime ? AlarmOf(call.Process) : null, Microsecond));
        table.Add("setitimer", static call =>
            Set(call, (int)call.A == RealTime ? AlarmOf(call.Process) : null, call.B, call.C, Microsecond));
        table.Add("timer_create", Create);
        Add("timer_gettime", static (call, timer) => Write(call.Thread, call.B, timer, 1));
        Add("timer_settime", static (call, timer) =>
            Set(call, timer, call.C, call.D, 1, (call.B & IsAbsolute) == 0 ? 0 : ReadClock(call.Process, (int)call.A % Clocks) ?? 0));
        Add("timer_getoverrun", static (_, _) => 0);
        Add("timer_delete", static (call, _) =>
        {
            call.Process.DisposeTimers(id => id == (int)call.A);
            return 0;
        });

        void Add(string name, Func<SystemCall, NativeTimer, long> handler) => table.Add(name, call =>
            (int)call.A >= 0 && call.Process.Timers.TryGetValue((int)call.A, out NativeTimer? timer) ? handler(call, timer)
            : -ErrorNumber.InvalidArgument);
    }

    private static NativeTimer AlarmOf(NativeProcess process) => process.Timers.GetValueOrDefault(AlarmId) ?? (process.Timers[AlarmId] =
        new NativeTimer(process.Program, () => process.Signals.Send(new SignalInfo(Signals.Alarm, SignalInfo.FromKernel))));

    private static long Alarm(SystemCall call)
    {
        NativeTimer timer = AlarmOf(call.Process);
        long before = timer.Remaining;
        timer.Set((uint)call.A == 0 ? NativeProgram.Never : call.Program.After((uint)call.A * Second));
        return before == 0 ? 0 : Math.Max(1, (before + (Second / 2)) / Second);
    }

    private static long Create(SystemCall call)
    {
        const int Silent = 1, ToThread = 4;
        (NativeThread thread, NativeProcess process) = (call.Thread, call.Process);
        bool usesCpuTime = (int)call.A is < 0 or 2 or 3;
        int id = usesCpuTime ? 2 : (int)call.A;
        while (process.Timers.ContainsKey(id))
        {
            id += Clocks;
        }

        (long value, int signal, int kind) = call.B == 0 ? (id, Signals.Alarm, 0)
            : (thread.Read<long>(call.B), thread.Read<int>(call.B + 8), thread.Read<int>(call.B + 12));
        NativeThread? target = kind == ToThread ? process.Threads.Find(other => other.Id == thread.Read<int>(call.B + 16)) : null;
        if (ReadClock(process, call.A) is null || (kind != Silent && signal is < 1 or > Signals.Last)
            || (kind == ToThread && target is null))
        {
            return -ErrorNumber.InvalidArgument;
        }

        thread.Write(call.C, id);
        var info = new SignalInfo(kind == Silent || usesCpuTime ? 0 : signal, SignalInfo.FromTimer, id, value);
        process.Timers[id] =
            new NativeTimer(call.Program, () => process.Signals.Send(target is { IsAlive: false } ? default : info, target));
        return 0;
    }

    private static long Set(SystemCall call, NativeTimer? timer, long address, long previous, int unit, long origin = 0)
    {
        (long period, long time) = address == 0 ? (0, 0)
            : (ReadTime(call.Thread, address, unit), ReadTime(call.Thread, address + TimeBytes, unit));
        if (period < 0 || time < 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        Write(call.Thread, previous, timer, unit);
        timer?.Set(time == 0 ? NativeProgram.Never : call.Program.After(time - origin), time == 0 ? 0 : period);
        return 0;
    }

    private static long Write(NativeThread thread, long address, NativeTimer? timer, int unit)
    {
        (long period, long time) = (timer?.Period ?? 0, timer?.Remaining ?? 0);
        return thread.WriteOptional(address, period / Second, period % Second / unit, time / Second, time % Second / unit);
    }
}
