// A lock knows its owner, so a waiter reads that, and nothing has to report a release. As in .NET, a free lock wakes only its oldest
// waiter, and a running thread may still take it first.

using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>The threads of a run that wait for a <see cref="Lock"/>. A monitor that has been contended is also such an object.</summary>
internal sealed class LockWaiters(InterceptedRun run)
{
    public const string Subject = "a lock";

    private readonly Dictionary<Lock, LockQueue> _byLock = [];

    // The same queues, in the order of their creation.
    private readonly List<LockQueue> _queues = [];

    /// <summary>Waits until the calling thread has a lock.</summary>
    /// <returns>False after the timeout, and null if a thread outside the run holds the lock.</returns>
    public bool? Take(Lock gate, int milliseconds)
    {
        // A thread outside the run holds a lock at random moments, so that case must leave no trace, and must not use up an interrupt.
        if (Attempt(gate))
        {
            return gate.IsHeldByCurrentThread ? true : null;
        }

        RunThread self = run.Baton.EnsureSelf();
        LockQueue queue = QueueOf(gate);
        LinkedListNode<RunThread> place = queue.Waiters.AddLast(self);
        self.AwaitedLock = milliseconds == Timeout.Infinite ? gate : null;
        try
        {
            FailOnCycle(self);
            if (!run.Waits.Wait(Subject, TimeSpan.FromMilliseconds(milliseconds), () => Attempt(gate)))
            {
                return false;
            }

            queue.Since = run.World.Now;
            return gate.IsHeldByCurrentThread ? true : null;
        }
        finally
        {
            self.AwaitedLock = null;
            place.List?.Remove(place);
        }
    }

    /// <summary>Lets the oldest waiter have a free lock first, if other threads have overtaken the waiters for too long.</summary>
    public void GiveWay(Lock gate)
    {
        if (_queues.Count > 0 && _byLock.TryGetValue(gate, out LockQueue? queue) && queue.Waiters.First is { Value.CanRun: true } oldest
            && run.World.Now - queue.Since >= LockWaits<RunThread>.OvertakingMax && OwnerOf(gate) is null)
        {
            AwaitAttempt(gate, oldest);
        }
    }

    /// <summary>Wakes a waiter of each lock that is free.</summary>
    public void Poll()
    {
        for (int index = 0; index < _queues.Count; index++)
        {
            LockQueue queue = _queues[index];
            if (queue.Waiters.Count == 0)
            {
                _byLock.Remove(queue.Gate);
                _queues.RemoveAt(index--);
            }
            else if (OwnerOf(queue.Gate) is null or { IsOfEndedProcess: true })
            {
                WakeOldest(queue.Waiters);
            }
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern uint ExitAll(Lock gate);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_owningThreadId")]
    private static extern ref int OwnerIdOf(Lock gate);

    // A waiter of a paused machine must not keep the lock from the others.
    private void WakeOldest(LinkedList<RunThread> waiters)
    {
        for (LinkedListNode<RunThread>? next = waiters.First; next is not null;)
        {
            (LinkedListNode<RunThread> place, next) = (next, next.Next);
            run.Waits.Wake(place.Value);
            if (place.Value.IsOfEndedProcess)
            {
                waiters.Remove(place);
            }
            else if (place.Value.CanRun)
            {
                return;
            }
        }
    }

    // The closure is created here, so that other entries allocate nothing.
    private void AwaitAttempt(Lock gate, LinkedListNode<RunThread> oldest) =>
        run.Waits.Suspend(() => oldest is not { List: not null, Value.CanRun: true } || OwnerOf(gate) is not null);

    private LockQueue QueueOf(Lock gate)
    {
        if (!_byLock.TryGetValue(gate, out LockQueue? queue))
        {
            _queues.Add(_byLock[gate] = queue = new LockQueue(gate));
        }

        queue.Since = queue.Waiters.Count == 0 ? run.World.Now : queue.Since;
        return queue;
    }

    // Returns null if the lock is free, or if a thread outside the run holds it.
    private RunThread? OwnerOf(Lock gate) => run.Baton.Find(OwnerIdOf(gate));

    // Returns false while another thread of the run holds the lock, even one that has ended.
    private bool Attempt(Lock gate)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);

        // A crash releases the locks of its process.
        if (OwnerOf(gate) is { IsOfEndedProcess: true })
        {
            _ = ExitAll(gate);
        }

        return gate.TryEnter() || OwnerOf(gate) is null;
    }

    // Timers keep a run alive, so it would not become idle. Only a thread that begins to wait can close a cycle.
    private void FailOnCycle(RunThread self)
    {
        RunThread? BlockerOf(RunThread waiter) =>
            waiter is { AwaitedLock: { } gate, IsInterrupted: false, IsOfEndedProcess: false } ? OwnerOf(gate) : null;
        List<RunThread> cycle = [self];
        while (BlockerOf(cycle[^1]) is { } next && !cycle.Contains(next))
        {
            cycle.Add(next);
        }

        if (BlockerOf(cycle[^1]) == self && !run.World.IsUnwinding)
        {
            self.WaitsFor = Subject;
            string waits = string.Join(", and another ", cycle.Select(run.Waits.Describe));
            IEnumerable<string> methods = cycle.SelectMany(thread => run.Baton.Ask(thread, CallSites.OwnMethods).Take(1))
                .Select(CallSites.NameOf).Distinct().Order(StringComparer.Ordinal);
            run.World.Fail(new Violation(ViolationClass.Liveness, "liveness.deadlock", $"threads wait for each other's locks: one {waits}")
            {
                Machine = run.Process.Machine.Name,
                Thrower = InterceptedRun.Really(() => string.Join(", ", methods)) is [_, ..] places ? new(places, Source: null) : null,
            });
        }
    }

    private sealed class LockQueue(Lock gate)
    {
        public Lock Gate => gate;

        /// <summary>Oldest first.</summary>
        public LinkedList<RunThread> Waiters { get; } = [];

        /// <summary>When the first waiter has come, or the latest one has got the lock.</summary>
        public TimeSpan Since { get; set; }
    }
}
