// .NET itself queues work to the thread pool, such as the completion of Task.WhenAll after a task that runs its continuations
// asynchronously. Coyote would not see that work, and report a deadlock. So each thread of a user's test catches what it queues, and
// turns it into operations before the next step. The build adds the calls to Coyote's runtime (simulation/CoyoteRewriter/ThreadHooks.cs).

using Microsoft.Coyote.Rewriting;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks;

/// <summary>Lets Coyote schedule the work that .NET queues during a test.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal static class PoolWork
{
    [ThreadStatic]
    private static LocalPoolQueue? _queue;

    /// <summary>True during a test of <see cref="CoyoteTest"/>. Other scenarios keep the schedules of an unchanged Coyote.</summary>
    internal static bool IsCaught { get; set; }

    /// <summary>Grows with each step.</summary>
    internal static int Steps { get; private set; }

    public static void BeginOperation()
    {
        if (IsCaught)
        {
            _queue ??= LocalPoolQueue.Install();
            while (_queue?.Take() is not null)
            {
                // An earlier schedule has left it.
            }
        }
    }

    /// <summary>Returns false if Coyote must not switch threads here.</summary>
    /// <param name="isContinuation">Whether the step only follows the queueing of a continuation.</param>
    public static bool BeginStep(bool isContinuation)
    {
        if (!IsCaught || !StepLog.IsOfThisThread)
        {
            return true;
        }

        // .NET queues continuations while it holds real locks, as in a bounded channel. The next shared access has a step of its own.
        if (isContinuation)
        {
            return false;
        }

        Steps++;
        while (_queue?.Take() is { } item)
        {
            CoyoteInternals.StartOperation(CoyoteInternals.RuntimeOfThread!, () => LocalPoolQueue.Execute(item));
        }

        return true;
    }
}
