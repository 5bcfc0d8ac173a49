// A run has one thread. What blocks it waits for something that only the run itself could do, so it waits for ever; only a lock that
// another run holds for a moment, on static state of a library, comes free. The base library hands every blocking wait to the
// SynchronizationContext, on the stack of the caller.

using System.Diagnostics;

namespace SimGraph.Simulation.Kernel;

/// <summary>Waits for a short time in place of code that blocks the run's thread, and then fails the run.</summary>
internal static class BlockingWait
{
    private const int TimedOut = 258;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    // Nobody holds a lock of this thread but another thread, which is slow on a busy machine.
    private static readonly TimeSpan PatienceWithLocks = TimeSpan.FromSeconds(20);

    /// <summary>Waits, as the wait of a <see cref="SynchronizationContext"/>.</summary>
    /// <param name="world">Whose thread this is.</param>
    /// <param name="wait">Waits for so many milliseconds.</param>
    /// <param name="limit">What the caller allows, in milliseconds; -1 for no limit.</param>
    /// <exception cref="InvalidOperationException">Nothing completes the wait.</exception>
    public static int Run(World world, Func<int, int> wait, int limit)
    {
        var clock = Stopwatch.StartNew();
        int result = wait(Shorter(limit, Patience));
        if (result != TimedOut || limit == 0)
        {
            // Done, or only a look whether it is.
            return result;
        }

        var call = OutsideCall.Find();
        if (IsLock(call))
        {
            result = wait(Shorter(limit, PatienceWithLocks));
            if (result != TimedOut)
            {
                return result;
            }
        }

        string message = world.ReportBlockingWait(call, clock.Elapsed);

        // The caller hears that its limit has passed. Without a limit only an exception frees the thread.
        return limit >= 0 && clock.ElapsedMilliseconds >= limit ? result : throw new InvalidOperationException(message);
    }

    private static bool IsLock(OutsideCall call) =>
        call.Type is "Monitor" or "Lock" && call.Method.Contains("Enter", StringComparison.Ordinal);

    private static int Shorter(int limit, TimeSpan patience) =>
        limit < 0 ? (int)patience.TotalMilliseconds : Math.Min(limit, (int)patience.TotalMilliseconds);
}
