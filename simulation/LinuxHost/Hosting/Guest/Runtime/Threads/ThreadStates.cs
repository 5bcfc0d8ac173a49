using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Answers <see cref="Thread.ThreadState"/>. The runtime does not know that a thread waits in the simulator.</summary>
internal static class ThreadStates
{
    /// <summary>Returns null if the runtime's own answer is right.</summary>
    public static ThreadState? Of(ThreadControl control, Thread thread)
    {
        if (Caller.Process is not { } process || thread == Thread.CurrentThread || control.Find(thread) is not { HasEnded: false } other)
        {
            return null;
        }

        process.BusyLoops.OnSpin();
        if (other is not { IsInManagedWait: true, Until: not null })
        {
            return null;
        }

        return Caller.Unsimulated(() => thread.ThreadState) | ThreadState.WaitSleepJoin;
    }
}
