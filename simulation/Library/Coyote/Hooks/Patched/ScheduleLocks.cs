// The locks themselves are the real ones. This class only keeps a thread from blocking on one that a paused thread holds, since Coyote
// would then run no other. A lock that a thread outside the schedule holds is simply waited for.

using System.Reflection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>The monitors and <see cref="Lock"/> objects that the threads of a schedule hold or wait for.</summary>
internal sealed class ScheduleLocks(Schedule schedule)
{
    /// <summary>What a <see cref="Lock"/> returns inside .NET if it has not been entered.</summary>
    internal static readonly object NoOwner =
        Activator.CreateInstance(RuntimeMembers.Method(typeof(Lock), "TryEnter_Inlined").ReturnType)!;

    private static readonly MethodInfo SlowPath = RuntimeMembers.Method(typeof(Lock), "TryEnterSlow");

    private readonly Dictionary<object, ScheduleThread> _owners = new(ReferenceEqualityComparer.Instance);
    private readonly List<Waiter> _waiters = [];

    /// <summary>Whether some threads wait for each other's locks. Coyote notices that only if the test waits for them.</summary>
    internal bool HasDeadlock => _owners.Values.Any(WaitsInCircle);

    /// <summary>
    /// Enters a <see cref="Lock"/> that this thread holds, or one outside the schedule. The lock waits for an event, which only that other
    /// thread can set. As a nested call, that wait is a real one, and no step.
    /// </summary>
    internal static object? EnterHeld(object gate, object? milliseconds, object? threadId) =>
        SlowPath.Invoke(gate, BindingFlags.DoNotWrapExceptions, binder: null, [milliseconds, threadId], culture: null);

    /// <summary>Frees the real locks of an operation that ends. They stay taken for its schedule, but not for later ones.</summary>
    internal static void Abandon(ScheduleThread thread)
    {
        foreach (object gate in thread.Locks)
        {
            ExitAll(gate);
            while (gate is Lock { IsHeldByCurrentThread: true } held)
            {
                held.Exit();
            }
        }
    }

    /// <summary>Waits until the thread can take the real lock. Returns false if the limit expires first.</summary>
    internal bool Enter(ScheduleThread thread, object? gate, int milliseconds)
    {
        // .NET rejects the bad arguments.
        if (gate is null || milliseconds < Timeout.Infinite || gate == schedule.RuntimeLock)
        {
            return true;
        }

        if (_owners.GetValueOrDefault(gate, thread) != thread && !WaitUntilFree(thread, gate, milliseconds))
        {
            return false;
        }

        if (_owners.TryAdd(gate, thread))
        {
            thread.Locks.Add(gate);
        }

        return true;
    }

    /// <summary>Notes which locks the calling thread has left. Other threads need to know that only when it takes a step.</summary>
    internal void Update(ScheduleThread thread)
    {
        for (int index = thread.Locks.Count - 1; index >= 0; index--)
        {
            object gate = thread.Locks[index];
            if (!Monitor.IsEntered(gate) && gate is not Lock { IsHeldByCurrentThread: true })
            {
                thread.Locks.RemoveAt(index);
                _owners.Remove(gate);
            }
        }
    }

    internal object? WaitForPulse(ScheduleThread thread, object? gate, int milliseconds)
    {
        if (gate is null || milliseconds < Timeout.Infinite || !Monitor.IsEntered(gate))
        {
            return null;
        }

        var waiter = new Waiter(gate);
        _waiters.Add(waiter);
        int entries = ExitAll(gate);
        try
        {
            // Even a wait without any time lets other threads take the lock.
            if (milliseconds == 0)
            {
                schedule.Waits.Yield(thread);
            }

            bool isPulsed = schedule.Waits.Until(() => waiter.IsPulsed, milliseconds);
            _waiters.Remove(waiter);
            Enter(thread, gate, Timeout.Infinite);
            return isPulsed;
        }
        finally
        {
            for (; entries > 0; entries--)
            {
                Monitor.Enter(gate);
            }
        }
    }

    internal void Pulse(object? gate, bool wakesAll)
    {
        foreach (Waiter waiter in _waiters)
        {
            if (waiter.Gate == gate && !waiter.IsPulsed && Monitor.IsEntered(waiter.Gate))
            {
                waiter.IsPulsed = true;
                if (!wakesAll)
                {
                    break;
                }
            }
        }
    }

    private static int ExitAll(object gate)
    {
        int entries = 0;
        for (; Monitor.IsEntered(gate); entries++)
        {
            Monitor.Exit(gate);
        }

        return entries;
    }

    private bool WaitUntilFree(ScheduleThread thread, object gate, int milliseconds)
    {
        thread.AwaitedLock = milliseconds == Timeout.Infinite ? gate : null;
        bool isFree = schedule.Waits.Until(() => !_owners.ContainsKey(gate), milliseconds);
        thread.AwaitedLock = null;
        return isFree;
    }

    private bool WaitsInCircle(ScheduleThread thread)
    {
        HashSet<ScheduleThread> seen = [];
        for (ScheduleThread? next = thread; next?.AwaitedLock is { } gate; next = _owners.GetValueOrDefault(gate))
        {
            if (!seen.Add(next))
            {
                return true;
            }
        }

        return false;
    }

    private sealed class Waiter(object gate)
    {
        internal object Gate => gate;

        internal bool IsPulsed { get; set; }
    }
}
