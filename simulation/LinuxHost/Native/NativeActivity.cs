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

    /// <summary>Ends a step that computes without end, by killing its process. Any real thread may call it.</summary>
    public void KillRunning() => Running?.Tracee.KillProcess();

    /// <summary>
    /// Adds up the real CPU time of each process that is running at two consecutive calls. That is exact for a step that does not end.
    /// For one real thread, which may be any. It does not allocate.
    /// </summary>
    public TimeSpan SampleCpuTime()
    {
        int process = Running?.Tracee.ProcessId ?? 0;
        TimeSpan? time = process == 0 ? null : RealKernel.CpuTimeOf(process);
        (bool hasTime, long ticks) = (time is not null, time?.Ticks ?? 0);
        _total += hasTime && process == _sampledProcess ? ticks - _sampledTime : 0;
        (_sampledProcess, _sampledTime) = (hasTime ? process : 0, ticks);
        return new TimeSpan(_total);
    }
}
