// An operation is Coyote's name for a task or a continuation, and a schedule of three nodes has a thousand. Coyote would start a thread
// for each one as soon as it exists. With these hooks, an operation gets a thread only when it is first scheduled: the thread whose
// operation has just ended, or else an idle one. Coyote sees the same operations in the same states, so a seed gives the same schedule.
//
// The build adds the calls to Coyote's runtime (CoyoteRewriter/ThreadHooks.cs).
//
// Thread-static fields keep their values between operations, as on a thread pool. The hooks depend on the code of Coyote 1.7.11, so the
// build refuses another version. Coyote's options for ignoring locks or atomic operations would also save time, but races are found there.

using SimGraph.Coyote.Hooks.Patched;

namespace SimGraph.Coyote.Hooks;

/// <summary>Replaces how Coyote creates, wakes and pauses threads. Coyote holds its lock in each call but Pause.</summary>
internal static class OperationHooks
{
    /// <summary>Returns null if the operation gets its thread later.</summary>
    public static Thread? Create(ParameterizedThreadStart body, int stackSize, object runtime, object operation, object logic)
    {
        // Two kinds of operation need a thread at once: the first, which starts without being scheduled, and one for `new Thread(...)`,
        // whose logic is no Action.
        bool isDeferred = logic is Action && CoyoteInternals.IdOf(operation) != 0;
        CoyoteInternals.DeferredOf(operation) = isDeferred ? new DeferredOperation(body, runtime, operation) : null;
        return isDeferred ? null : logic is Delegate { Target: StartedThread started } ? started.Adopt(body) : new Thread(body, stackSize);
    }

    /// <summary>Lets the scheduled operation run.</summary>
    /// <param name="operation">The scheduled operation.</param>
    /// <param name="hasCallerEnded">Whether the operation of the calling thread has ended.</param>
    public static void Resume(object operation, bool hasCallerEnded)
    {
        if (CoyoteInternals.DeferredOf(operation) is DeferredOperation deferred)
        {
            OperationThread.Resume(deferred, hasCallerEnded);
        }
        else
        {
            CoyoteInternals.Signal(operation);
        }
    }

    /// <summary>Blocks the operation of the calling thread until it may have been resumed.</summary>
    public static void Pause(object operation)
    {
        if (CoyoteInternals.DeferredOf(operation) is DeferredOperation { Thread: { } thread })
        {
            thread.Pause();
        }
        else
        {
            CoyoteInternals.WaitSignal(operation);
        }
    }
}
