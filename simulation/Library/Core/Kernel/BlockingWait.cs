// A run has one thread. Code that blocks it waits for work that only the run could do, so it would wait forever. The exception is a lock on
// a library's static state that another run holds briefly. The base library passes every blocking wait to the SynchronizationContext, on
// the caller's stack.

using System.Diagnostics;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel;

/// <summary>Waits briefly on behalf of code that blocks the run's thread, and then fails the run.</summary>
internal static class BlockingWait
{
    private const int TimedOut = 258;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(1);

    // A contended lock is always held by another thread, which may have much to do.
    private static readonly TimeSpan LockWaitTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Implements <see cref="SynchronizationContext.Wait"/> for a run.</summary>
    /// <param name="world">The world that owns the thread.</param>
    /// <param name="wait">Waits for the given number of milliseconds.</param>
    /// <param name="limit">The caller's timeout in milliseconds; -1 for none.</param>
    /// <exception cref="InvalidOperationException">Nothing completes the wait.</exception>
    public static int Run(World world, Func<int, int> wait, int limit)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        var clock = Stopwatch.StartNew();
        int result = Wait(wait, limit, WaitTimeout);
        if (result != TimedOut || limit == 0)
        {
            // The wait succeeded, or was only a poll.
            return result;
        }

        var call = OutsideCall.Find();
        if (IsLock(call))
        {
            result = Wait(wait, limit, LockWaitTimeout);
            if (result != TimedOut)
            {
                return result;
            }
        }

        bool isRepeated = world.Violation is not null;
        string message = world.ReportBlockingWait(call, clock.Elapsed);

        // If the caller's timeout has passed, report a timeout. Otherwise, and in a loop of waits, only an exception unblocks the thread.
        return !isRepeated && limit >= 0 && clock.ElapsedMilliseconds >= limit ? result : throw new InvalidOperationException(message);
    }

    private static bool IsLock(OutsideCall call) =>
        call.Type is "Monitor" or "Lock" && call.Method.Contains("Enter", StringComparison.Ordinal);

    private static int Wait(Func<int, int> wait, int limit, TimeSpan timeout)
    {
        if (limit >= 0 && limit <= timeout.TotalMilliseconds)
        {
            return wait(limit);
        }

        var work = new WorkLimit(timeout);
        int result;
        do
        {
            result = wait((int)work.Interval.TotalMilliseconds);
        }
        while (result == TimedOut && !work.Sample());
        return result;
    }
}
