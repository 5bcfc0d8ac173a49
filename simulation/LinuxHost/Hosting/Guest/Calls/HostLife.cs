// A test's fixture holds the addresses of its servers and its stubs, so no other process could start an equal host. Further hosts therefore
// run in the test's process, and a HostLife stands for the process of each. It flows with the execution context into all of its work. When
// it has ended, its threads halt; an exception would run error handlers and finally blocks, which a crash does not.
// Work that suppresses the flow of its context is not halted, and the static state of packages is shared.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Stands for the process that a host has in production. It flows with the execution context into all work of that host.</summary>
internal sealed class HostLife
{
    public bool IsReplica { get; init; }

    /// <summary>The owner of its calls while a test starts it; 0 at all other times.</summary>
    public int StartOwner { get; set; }

    /// <summary>When that process has exited or crashed; null while it runs.</summary>
    public TimeSpan? Ended { get; set; }

    /// <summary>Called on the thread of its work that is about to be halted.</summary>
    public Action? Halting { get; set; }

    /// <summary>Called by the work of the host. After the end, it does not return, so that no <c>finally</c> runs.</summary>
    public void Continue()
    {
        if (Ended is null || Caller.Process is not { } process || ThreadControl.Self is not { Initializers: 0 } self)
        {
            return;
        }

        Halting?.Invoke();
        if (self.Work is not null)
        {
            process.Pool.Replace();
        }

        process.WaitUntil(static () => false, "nothing, because its host has ended");
    }
}
