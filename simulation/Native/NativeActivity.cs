using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native;

/// <summary>Lets the checks of a run observe its native programs.</summary>
internal sealed class NativeActivity
{
    private volatile NativeThread? _running;
    private int _sampledProcess;
    private long _sampledTime;
    private long _total;

    /// <summary>The thread whose step is being executed. Any real thread may read it.</summary>
    public NativeThread? Running
    {
        get => _running;
        set => _running = value;
    }

    /// <summary>Called after each step of a native thread.</summary>
    public Action? Stepped { get; set; }

    /// <summary>
    /// Adds up the real CPU time of each process that is running at two consecutive calls. That is exact for a step that does not end.
    /// For one real thread, which may be any. It does not allocate.
    /// </summary>
    public unsafe TimeSpan SampleCpuTime()
    {
        const int SchedulerClock = 2;
        int process = Running?.Tracee.ProcessId ?? 0;
        long* time = stackalloc long[2];
        bool hasTime = process != 0 && RealKernel.Call(RealKernel.ClockTime, (~process << 3) | SchedulerClock, (long)time) == 0;
        long ticks = hasTime ? (time[0] * TimeSpan.TicksPerSecond) + (time[1] / TimeSpan.NanosecondsPerTick) : 0;
        _total += hasTime && process == _sampledProcess ? ticks - _sampledTime : 0;
        (_sampledProcess, _sampledTime) = (hasTime ? process : 0, ticks);
        return new TimeSpan(_total);
    }
}
