// The JIT compiler optimizes hot methods on a thread of its own, and loads the assemblies that they refer to. That thread takes locks which
// hosted threads also need, such as that of the load context. The simulator does not schedule it, so a simulated wait for such a lock would
// add a step to the run, or never end.

using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Counts the assembly loads on threads that the simulator does not schedule, and hides their locks from the run.</summary>
internal sealed partial class BackgroundLoads
{
    private const uint PollMicroseconds = 100;

    private long _begun;
    private long _ended;

    /// <summary>A load can span several runs, so this belongs to the operating system process.</summary>
    public static BackgroundLoads Shared { get; } = new();

    public T Run<T>(Func<T> load)
    {
        Interlocked.Increment(ref _begun);
        try
        {
            return load();
        }
        finally
        {
            Interlocked.Increment(ref _ended);
        }
    }

    /// <summary>Tries to take a lock, and repeats that in real time while a load may be holding it.</summary>
    /// <returns>False if the attempt has failed while no load was in progress.</returns>
    public bool TryAcquire(Func<bool> attempt)
    {
        while (true)
        {
            long endedBefore = Volatile.Read(ref _ended);
            if (attempt())
            {
                return true;
            }

            if (Volatile.Read(ref _begun) == endedBefore)
            {
                return false;
            }

            _ = Sleep(PollMicroseconds);
        }
    }

    [LibraryImport("libc", EntryPoint = "usleep")]
    private static partial int Sleep(uint microseconds);
}
