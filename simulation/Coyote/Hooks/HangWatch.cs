// If the running thread waits inside code that is not rewritten, Coyote lets no other thread run, and so the wait never ends. Coyote
// notices that only after minutes, and cannot say where. The watch interrupts the thread, which then fails the schedule with its own stack.

using System.Diagnostics;
using System.Runtime.ExceptionServices;
using Microsoft.Coyote.Rewriting;
using Microsoft.Coyote.Specifications;
using ThreadState = System.Threading.ThreadState;

namespace SimGraph.Coyote.Hooks;

/// <summary>Fails a schedule whose running thread stays blocked. One that computes, or waits for a processor, is not blocked.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal sealed class HangWatch : IDisposable
{
    private const int Samples = 30;
    private const int SampleMilliseconds = 100;
    private const string Report = "The schedule hangs: a thread has waited for 3 seconds inside code that is not rewritten, where Coyote "
        + "cannot switch threads. That code may wait for I/O, or for a lock that it holds while it calls yours. Move the call out of the "
        + "test, guard it with a lock of your own, or let the build rewrite its library: <CoyoteAssembly Include=\"Library.dll\" />.";

    private readonly ManualResetEventSlim _stop = new();
    private readonly Thread _watcher;
    private volatile Thread? _interrupted;

    internal HangWatch()
    {
        AppDomain.CurrentDomain.FirstChanceException += OnException;
        _watcher = new Thread(Watch) { IsBackground = true, Name = "Coyote hang watch" };
        _watcher.UnsafeStart();
    }

    public void Dispose()
    {
        _stop.Set();
        _watcher.Join();
        _stop.Dispose();
        AppDomain.CurrentDomain.FirstChanceException -= OnException;
    }

    private void Watch()
    {
        int steps = -1;
        int blocked = 0;
        while (!_stop.Wait(SampleMilliseconds))
        {
            Thread? running = StepLog.Runtime is { } runtime ? CoyoteInternals.RunningThreadOf(runtime) : null;
            blocked = steps != PoolWork.Steps || running is null || Debugger.IsAttached ? 0
                : blocked + (running.ThreadState.HasFlag(ThreadState.WaitSleepJoin) ? 1 : 0);
            steps = PoolWork.Steps;
            if (blocked == Samples)
            {
                blocked = 0;
                _interrupted = running;
                running!.Interrupt();
            }
        }
    }

    private void OnException(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (thrown.Exception is ThreadInterruptedException && _interrupted == Thread.CurrentThread)
        {
            _interrupted = null;
            try
            {
                Specification.Assert(false, Report);
            }
            catch (ThreadInterruptedException)
            {
                // This is how Coyote ends the thread, and such an exception is under way already.
            }
        }
    }
}
