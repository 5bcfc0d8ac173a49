// Only the thread that has attached to a process may control it, but the scheduler of a hosted run moves between threads. So the scheduler
// lends its step to the tracer's thread, which answers calls until one blocks: two thread switches per step instead of per call.
//
// A preloaded library was rejected, because it would be native code to build and ship, and static programs bypass it. Containers behind a
// proxy have neither virtual time nor power losses. Notifications of seccomp are faster than the stops of ptrace, but signals, fork and
// execve would still need ptrace as a second mechanism.

using System.Runtime.ExceptionServices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>The real thread that traces the processes of one program. The kernel kills them if this thread ends.</summary>
internal sealed unsafe class Tracer : IDisposable
{
    private const int Asked = 0;
    private const int Answered = 1;
    private const int FutexWait = 128;
    private const int FutexWake = 129;

    private readonly Scheduler? _scheduler;
    private readonly Thread _thread;
    private readonly int[] _turns = GC.AllocateArray<int>(2, pinned: true);
    private Action? _work;
    private SynchronizationContext? _context;
    private ExceptionDispatchInfo? _failure;
    private bool _isDisposed;

    /// <param name="scheduler">The scheduler of the run. Only a tracer with its own thread needs it.</param>
    /// <param name="hasOwnThread">False if the scheduler never leaves the current thread, which then traces without any switch.</param>
    /// <exception cref="TracingException">The shared memory cannot be created.</exception>
    public Tracer(Scheduler? scheduler, bool hasOwnThread)
    {
        _scheduler = scheduler;
        MuteStopSignals();
        _thread = hasOwnThread ? new Thread(Serve) { IsBackground = true } : Thread.CurrentThread;
        if (hasOwnThread)
        {
            _thread.UnsafeStart();
        }
    }

    public SharedPages Pages { get; } = new();

    public SpinWatch Spins { get; } = new();

    /// <summary>Executes work on the tracer's thread, as a part of the current step.</summary>
    public void Run(Action work)
    {
        if (Thread.CurrentThread == _thread)
        {
            work();
            return;
        }

        ObjectDisposedException.ThrowIf(_isDisposed, this);
        bool wasLent = _scheduler!.IsLent;
        (_work, _context, _scheduler.IsLent) = (work, SynchronizationContext.Current, true);
        Pass(Asked);
        Wait(Answered);
        _scheduler.IsLent = wasLent;
        Interlocked.Exchange(ref _failure, null)?.Throw();
    }

    public T Run<T>(Func<T> work)
    {
        T result = default!;
        Run(() => { result = work(); });
        return result;
    }

    public void Dispose()
    {
        if (!_isDisposed)
        {
            Run(() => { _isDisposed = true; });
            Spins.Dispose();
            Pages.Dispose();
        }
    }

    // Each stop of a tracee would otherwise run the SIGCHLD handler of the .NET runtime.
    private static void MuteStopSignals()
    {
        const int ChildSignal = 17;
        const long NoChildStop = 1;
        long* action = stackalloc long[4];
        if (RealKernel.Call(RealKernel.SignalAction, ChildSignal, 0, (long)action, sizeof(ulong)) == 0)
        {
            action[1] |= NoChildStop;
            _ = RealKernel.Call(RealKernel.SignalAction, ChildSignal, (long)action, 0, sizeof(ulong));
        }
    }

    private void Serve()
    {
        using var pin = new ProcessorPin();
        while (!_isDisposed)
        {
            Wait(Asked);
            SynchronizationContext.SetSynchronizationContext(_context);
            try
            {
                _work!();
            }
#pragma warning disable CA1031 // The waiting thread throws it again.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                _failure = ExceptionDispatchInfo.Capture(exception);
            }

            Pass(Answered);
        }
    }

    // The simulator intercepts the wait handles of the runtime.
    private void Pass(int turn)
    {
        fixed (int* word = &_turns[turn])
        {
            Volatile.Write(ref *word, 1);
            _ = RealKernel.Call(RealKernel.Futex, (long)word, FutexWake, 1);
        }
    }

    private void Wait(int turn)
    {
        fixed (int* word = &_turns[turn])
        {
            while (Interlocked.Exchange(ref *word, 0) == 0)
            {
                _ = RealKernel.Call(RealKernel.Futex, (long)word, FutexWait, 0);
            }
        }
    }
}
