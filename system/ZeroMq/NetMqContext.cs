// NetMQ keeps its I/O threads in one process-wide context, which it creates with the first socket and ends in NetMQConfig.Cleanup. Ending
// the context while a socket is open breaks that socket, and not ending it leaks the threads. Every user of sockets therefore registers
// here, and the last one to leave cleans up.
//
// This is the only mutable static state in the system. The context is the library's own static state, so its owner must be process-wide
// too.

using NetMQ;

namespace SimGraph.ZeroMq;

/// <summary>Counts the users of NetMQ's process-wide context. Thread-safe.</summary>
internal static class NetMqContext
{
    private static readonly Users Shared = new();

    /// <summary>Registers a user, which keeps the context alive.</summary>
    public static void Enter()
    {
        lock (Shared)
        {
            Shared.Count++;
        }
    }

    /// <summary>
    /// Unregisters a user that has closed all its sockets. May block for a few milliseconds while the library's threads end.
    /// </summary>
    public static void Leave()
    {
        lock (Shared)
        {
            if (--Shared.Count == 0)
            {
                // NetMQ closes a disposed socket in the background. Without blocking, it abandons that work and leaks the descriptors.
                NetMQConfig.Cleanup(block: true);
            }
        }
    }

    private sealed class Users
    {
        public int Count { get; set; }
    }
}
