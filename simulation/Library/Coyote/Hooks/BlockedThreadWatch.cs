// If the running thread waits for one outside the schedule, Coyote lets no other thread run, and so the wait may never end. Coyote notices
// that only after minutes, and cannot say where. The watch interrupts the thread, which then fails the schedule with its own stack.

using System.Diagnostics;
using System.Runtime.ExceptionServices;
using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.Specifications;
using SimGraph.Coyote.Hooks.Patched;
using ThreadState = System.Threading.ThreadState;

namespace SimGraph.Coyote.Hooks;

/// <summary>Fails a schedule whose running thread stays blocked. One that computes, or waits for a processor, is not blocked.</summary>
internal sealed class BlockedThreadWatch : IDisposable
{
    private const int Samples = 30;
    private const int SampleMilliseconds = 100;
    private const string Report = "The schedule hangs: for 3 seconds, a thread has waited for something outside the test, such as a lock "
        + $"that another test holds. Coyote cannot control that. {Refusal.Advice}";

    private const string ReportOfMonitor = "A specification monitor cannot wait, because no other thread runs while it handles an event.";

    private const string ReportOfClass = "The schedule hangs: a static constructor waits, and another thread seems to need its class. "
        + "Coyote cannot control that if reflection or a thread-static field is the first use of the class. Use the class once before "
        + "the test starts its threads.";

    private readonly ManualResetEventSlim _stop = new();
    private readonly Thread _watcher;
    private volatile Thread? _interrupted;

    internal BlockedThreadWatch()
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

    private static bool MayWaitForClass(Schedule schedule, Thread running) =>
        schedule.Classes.IsInitializingBeside(running) && NativeThreads.IsBlocked(running);

    private void Watch()
    {
        (Schedule?, int?) steps = default;
        int blocked = 0, blockedAtClass = 0;
        while (!_stop.Wait(SampleMilliseconds))
        {
            Schedule? schedule = Schedule.Latest;
            Thread? running = schedule is null ? null : CoyoteInternals.RunningThreadOf(schedule.Runtime);
            bool standsStill = steps == (schedule, schedule?.Steps) && running is not null && !Debugger.IsAttached;
            bool isWaiting = standsStill && running!.ThreadState.HasFlag(ThreadState.WaitSleepJoin);
            blocked = standsStill ? blocked + (isWaiting ? 1 : 0) : 0;
            blockedAtClass = standsStill && !isWaiting && MayWaitForClass(schedule!, running!) ? blockedAtClass + 1 : 0;
            steps = (schedule, schedule?.Steps);
            if (blocked == Samples)
            {
                (blocked, schedule!.IsRepeatable) = (0, false);
                _interrupted = running;
                running!.Interrupt();
            }
            else if (blockedAtClass == Samples)
            {
                // No interrupt reaches the thread. The end of the schedule ends the constructor, and that frees it.
                ((ICoyoteRuntime)schedule!.Runtime).Assert(false, "{0}", ReportOfClass);
            }
        }
    }

    private void OnException(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (ScheduleThread.Current is { IsInScheduler: false, Schedule: { IsRunning: true } schedule })
        {
            schedule.Hidden.NoteThrown(thrown.Exception);
        }

        if (thrown.Exception is ThreadInterruptedException && _interrupted == Thread.CurrentThread)
        {
            _interrupted = null;
            try
            {
                Specification.Assert(false, CoyoteInternals.IsInMonitor(Schedule.Latest!.Runtime) ? ReportOfMonitor : Report);
            }
            catch (ThreadInterruptedException)
            {
                // This is how Coyote ends the thread, and such an exception is under way already.
            }
        }
    }
}
