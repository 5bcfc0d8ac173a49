using SimGraph.Rules.Coverage;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Passes vector clocks between the actors of a process where they synchronize.</summary>
internal sealed class HappensBefore(ShadowMemory memory)
{
    /// <summary>The offset that all atomic operations share whose object is unknown.</summary>
    public const nint Unknown = -1;

    /// <summary>The offset of an object's contents as a whole.</summary>
    public const nint Contents = -2;

    /// <summary>The offset of an object as a lock or a signal.</summary>
    public const nint Signals = -3;

    private const nint Readers = -4;
    private const nint Connections = -5;

    private int _locks;

    public void Acquire(Actor actor, object? owner, nint offset)
    {
        if (memory.Find(owner)?.Find(offset) is { } location)
        {
            actor.Acquire(location.Released);
        }
    }

    public void Release(Actor actor, object? owner, nint offset)
    {
        Location location = memory.At(memory.Of(owner), offset);
        location.Released = actor.Publish().Join(location.Released);
    }

    /// <summary>A null subject stands for the registration of a signal handler.</summary>
    public void Signal(Actor actor, object? subject) => Release(actor, IdentityOf(subject), Signals);

    public void Await(Actor actor, object? subject)
    {
        Acquire(actor, IdentityOf(subject), Signals);
        Acquire(actor, subject, Readers);
    }

    public void EnterAsReader(Actor actor, object subject) => Acquire(actor, subject, Signals);

    public void ExitAsReader(Actor actor, object subject) => Release(actor, subject, Readers);

    public void Enter(Actor actor, object subject)
    {
        bool isHeld = subject is Lock { IsHeldByCurrentThread: true }
            or ReaderWriterLockSlim { IsWriteLockHeld: true } or ReaderWriterLockSlim { IsUpgradeableReadLockHeld: true };
        if (!isHeld && !Monitor.IsEntered(subject))
        {
            return;
        }

        Await(actor, subject);

        // The framework may hold more, as a growing ConcurrentDictionary does. The detector reports a gap only for the program's locks.
        if (actor.Locks.Length < CheckLimits.HeldLocks.Max)
        {
            actor.Locks = [.. actor.Locks, NameLock(subject)];
        }
    }

    public string NameLock(object subject) => memory.Of(subject).LockName ??= $"{subject.GetType().Name.Split('`')[0]} #{++_locks}";

    public string? FindLockName(object subject) => memory.Find(subject)?.LockName;

    public void Exit(Actor actor, object subject)
    {
        Signal(actor, subject);
        if (Array.LastIndexOf(actor.Locks, memory.Of(subject).LockName) is >= 0 and int index)
        {
            actor.Locks = actor.Locks.Length == 1 ? [] : [.. actor.Locks.AsSpan(0, index), .. actor.Locks.AsSpan(index + 1)];
        }
    }

    /// <summary>Orders a client and a server in one process, as tests have them.</summary>
    public void Send(Actor actor, int fromPort, int toPort) => Release(actor, owner: null, OffsetOf(fromPort, toPort));

    public void Receive(Actor actor, int fromPort, int toPort) => Acquire(actor, owner: null, OffsetOf(fromPort, toPort));

    private static nint OffsetOf(int fromPort, int toPort) => Connections - ((nint)fromPort * (ushort.MaxValue + 1)) - toPort;

    // The pool's wait thread has only the native handles.
    private static object? IdentityOf(object? subject) => subject is WaitHandle handle ? handle.SafeWaitHandle : subject;
}
