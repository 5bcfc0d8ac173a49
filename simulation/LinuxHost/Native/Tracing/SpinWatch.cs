namespace SimGraph.Hosting.Native.Tracing;

/// <summary>
/// Sends SIGSTOP to a thread that has computed for a while without a call, so that its tracer can examine it. It uses no locks or wait
/// handles, because the simulator intercepts those of the runtime.
/// </summary>
internal sealed unsafe class SpinWatch : IDisposable
{
    private const long Idle = 0, Interrupting = -1, Interrupted = -2;
    private const int PeriodNanoseconds = 25_000_000, DoublingsMax = 6;
    private const int Yield = 24, Sleep = 35;

    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(10);

    // The number of the stretch that is being executed, or one of the constants.
    private long _state;
    private long _stretches;
    private volatile Tracee? _running;
    private volatile int _doublings;
    private volatile bool _isDisposed;

    public SpinWatch() => new Thread(Watch) { IsBackground = true }.UnsafeStart();

    /// <summary>Begins a stretch of execution. A long computation is examined less and less often.</summary>
    public void Begin(Tracee? running, int examinations)
    {
        (_running, _doublings) = (running, Math.Min(examinations, DoublingsMax));
        Volatile.Write(ref _state, ++_stretches);
    }

    /// <summary>Returns whether the signal was sent during the stretch. It is never sent later.</summary>
    public bool End()
    {
        long state;
        while ((state = Interlocked.CompareExchange(ref _state, Idle, _stretches)) == Interrupting)
        {
            _ = RealKernel.Call(Yield);
        }

        return state == Interrupted;
    }

    /// <summary>The watching thread ends within one period.</summary>
    public void Dispose() => _isDisposed = true;

    private void Watch()
    {
        long* period = stackalloc long[] { 0, PeriodNanoseconds };
        (long Stretch, TimeSpan Time) first = default;
        while (!_isDisposed)
        {
            _ = RealKernel.Call(Sleep, (long)period);
            long stretch = Volatile.Read(ref _state);
            if (stretch <= Idle || _running is not { } tracee || RealKernel.CpuTimeOf(tracee.ProcessId) is not { } time)
            {
                continue;
            }

            first = first.Stretch == stretch ? first : (stretch, time);
            bool isDue = time - first.Time >= Patience * (1 << _doublings);
            if (isDue && Interlocked.CompareExchange(ref _state, Interrupting, stretch) == stretch)
            {
                _ = RealKernel.Call(RealKernel.KillThread, tracee.ProcessId, tracee.Id, Signals.Stop);
                Volatile.Write(ref _state, Interrupted);
            }
        }
    }
}
