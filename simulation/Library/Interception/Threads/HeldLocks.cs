// Locks are the real ones, and nothing reports their release. So a thread remembers those that it has lately asked for, and tests them
// when it parks. It does so only in a run with invariants or preemptions.

using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>The locks that one thread may hold.</summary>
internal sealed class HeldLocks
{
    // The latest ones may be about to be taken.
    private const int RecentKept = 8;

    private readonly List<object> _gates = [];

    /// <summary>The locks that rewritten code has requested on this thread. Some may have been released since.</summary>
    public List<object> Requested { get; } = [];

    /// <summary>Must be asked on the thread itself.</summary>
    public bool IsAnyHeld => _gates.Exists(IsHeld);

    [Detour("System.Threading.ReaderWriterLockSlim", "EnterWriteLock")]
    [Detour("System.Threading.ReaderWriterLockSlim", "TryEnterWriteLock")]
    public static void Note(object? gate)
    {
        InterceptedRun run = InterceptedRun.Current;
        if (gate is not null && (run.World.Scheduler.Invariants is { } invariants ? !invariants.IsChecking : run.World.PreemptsThreads))
        {
            run.Baton.EnsureSelf().Locks.Add(gate);
        }
    }

    /// <summary>Releases the references. One to the lock of a failed task would hide its unobserved exception.</summary>
    public void Forget()
    {
        _gates.Clear();
        Requested.Clear();
    }

    /// <summary>Whether the calling thread holds a lock.</summary>
    public static bool IsHeld(object gate) =>
        gate is Lock { IsHeldByCurrentThread: true } or ReaderWriterLockSlim { IsWriteLockHeld: true } || Monitor.IsEntered(gate);

    private void Add(object gate)
    {
        _gates.Add(gate);
        if (_gates.Count > RecentKept && _gates[^(RecentKept + 1)] is var older
            && (!IsHeld(older) || _gates.FindIndex(one => one == older) < _gates.Count - RecentKept - 1))
        {
            _gates.RemoveAt(_gates.Count - RecentKept - 1);
        }
    }
}
