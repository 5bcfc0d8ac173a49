// A thread that releases a lock may take it again before a waiting thread wakes up. A loop such as `while (true) lock (gate) Work();` would
// then keep the lock forever. So .NET reserves a lock for a thread that has waited for 100 ms, and simulated waits must do the same.

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>The waits for locks in one process, from the oldest to the newest.</summary>
/// <typeparam name="TWaiter">Identifies one wait.</typeparam>
internal sealed class LockWaits<TWaiter>
    where TWaiter : class
{
    public static readonly TimeSpan OvertakingMax = TimeSpan.FromMilliseconds(100);

    private readonly List<(object Gate, TWaiter Waiter, TimeSpan Since)> _waits = [];

    public void Add(object gate, TWaiter waiter, TimeSpan now) => _waits.Add((gate, waiter, now));

    public void Remove(TWaiter waiter) => _waits.RemoveAll(wait => wait.Waiter == waiter);

    /// <summary>Returns the waiter that must get a lock next; null if any thread may take it.</summary>
    public TWaiter? FindOverdue(object gate, TimeSpan now)
    {
        foreach ((object awaited, TWaiter waiter, TimeSpan since) in _waits)
        {
            if (awaited == gate && now - since >= OvertakingMax)
            {
                return waiter;
            }
        }

        return null;
    }
}
