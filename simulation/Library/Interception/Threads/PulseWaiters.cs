using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>The threads of a run that are in <see cref="Monitor.Wait(object)"/>.</summary>
internal sealed class PulseWaiters(InterceptedRun run)
{
    // The object of a monitor is no key, because the program would then see a hash code that is not from the seed.
    private static readonly Func<object, Lock> LockOf =
        RuntimeMembers.Method(typeof(Monitor), "GetLockObject").CreateDelegate<Func<object, Lock>>();

    // Oldest first.
    private readonly Dictionary<Lock, LinkedList<RunThread>> _queues = [];

    /// <summary>Releases a monitor that the calling thread holds, waits for a pulse, and takes the monitor again.</summary>
    public bool Wait(object gate, int milliseconds)
    {
        Lock key = LockOf(gate);
        if (!_queues.TryGetValue(key, out LinkedList<RunThread>? queue))
        {
            _queues[key] = queue = [];
        }

        LinkedListNode<RunThread> place = queue.AddLast(run.Baton.EnsureSelf());
        int entries = 0;
        for (; Monitor.IsEntered(gate); entries++)
        {
            Monitor.Exit(gate);
        }

        try
        {
            return run.Waits.Wait("a signal", TimeSpan.FromMilliseconds(milliseconds), () => place.List is null);
        }
        finally
        {
            Remove(key, place);
            for (; entries > 0; entries--)
            {
                Monitor.Enter(gate);
            }
        }
    }

    public void Pulse(object gate, bool wakesAll)
    {
        if (_queues.Count == 0 || !Monitor.IsEntered(gate))
        {
            return;
        }

        Lock key = LockOf(gate);
        while (_queues.GetValueOrDefault(key)?.First is { } oldest)
        {
            Remove(key, oldest);
            run.Waits.Wake(oldest.Value);
            if (!wakesAll && !oldest.Value.IsOfEndedProcess)
            {
                return;
            }
        }
    }

    private void Remove(Lock key, LinkedListNode<RunThread> place)
    {
        LinkedList<RunThread>? queue = place.List;
        queue?.Remove(place);
        if (queue is { Count: 0 })
        {
            _queues.Remove(key);
        }
    }
}
