using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Races;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Passes the events of hosted threads to the race detector of their process.</summary>
internal static unsafe class MemoryCalls
{
    public static void Install()
    {
        // Loads the assemblies that the detector needs, which a program must not notice.
        _ = default(VectorClock).With(0, 1).Join(default(VectorClock).With(1, 1));
        Answer(null, ref Unsafe.NullRef<byte>(), 0, MemoryEvent.TakeAddress, null);
        typeof(object).Assembly.GetType(HookType.FullName)!.GetField(MemoryHook.Pointer)!
            .SetValue(null, (nint)(delegate*<object?, ref byte, nint, MemoryEvent, string?, void>)&Answer);
    }

    /// <summary>Reports an event of the calling thread that the simulator itself implements.</summary>
    public static void Report(MemoryEvent kind, object? subject) => Answer(subject, ref Unsafe.NullRef<byte>(), 0, kind, site: null);

    /// <summary>Returns the actor of a new thread or work item; null unless races are detected.</summary>
    public static Actor? Fork(HostedProcess process, string? name) =>
        process.Detector?.Fork(Caller.Process == process ? ThreadControl.Self!.Actor : null, name);

    /// <summary>Called by a thread at its end, and by a worker after each work item.</summary>
    public static void End(HostedThread self)
    {
        if (self.Actor is not { } actor)
        {
            return;
        }

        if (self.Work is null || actor.UsesThreadLocals)
        {
            Report(MemoryEvent.Signal, Thread.CurrentThread);
        }

        self.Process!.Detector!.End(actor);
        self.Addresses.Clear();
        self.Actor = null;
    }

    private static void Answer(object? subject, ref byte address, nint index, MemoryEvent kind, string? site)
    {
        // A static constructor precedes every use of its type, so its accesses race with none.
        if (ThreadControl.Self is not { Actor: { } actor } self || Caller.Process?.Detector is not { IsOff: false } detector
            || (kind >= MemoryEvent.Read && self.Initializers > 0))
        {
            return;
        }

        // The detector's own use of the framework is not observed.
        self.Actor = null;
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        try
        {
            if (kind == MemoryEvent.FinePoint)
            {
                self.Process!.Races.Schedule?.ReachFinePoint(self, site);
            }
            else if (KindOf(kind) >= MemoryEvent.PassArray)
            {
                var use = (BufferUse)((int)kind >> MemoryHook.SizeShift);
                new BufferCalls(self, actor, detector).Answer(subject, ref address, index, KindOf(kind), use, site);
            }
            else if (!Unsafe.IsNullRef(ref address))
            {
                bool isStatic = index == MemoryHook.StaticIndex;
                if (subject is null && !isStatic && IsPlainAccess(kind))
                {
                    self.Process!.Races.Schedule?.ReachFinePoint(self, site);
                }

                OnAddress(detector, actor, self.Addresses, subject, ref address, isStatic, kind, site);
            }
            else if (kind == MemoryEvent.UseThreadLocal && !actor.UsesThreadLocals)
            {
                actor.UsesThreadLocals = true;
                detector.Order.Await(actor, Thread.CurrentThread);
            }
            else if (subject is not null || kind == MemoryEvent.Signal)
            {
                OnObject(detector, actor, self.Addresses, subject!, index, kind, site);
            }
        }
        finally
        {
            self.Actor = actor;
        }
    }

    // An event may also carry the size of a struct, or the use of a buffer.
    private static MemoryEvent KindOf(MemoryEvent kind) => (MemoryEvent)((int)kind & ((1 << MemoryHook.SizeShift) - 1));

    private static bool IsPlainAccess(MemoryEvent kind) => KindOf(kind) is >= MemoryEvent.Read and <= MemoryEvent.WriteReference;

    private static void OnAddress(
        RaceDetector detector, Actor actor, AddressOwners owners, object? owner, ref byte address, bool isStatic, MemoryEvent kind,
        string? site)
    {
        bool isKnown = owner is not null || isStatic || owners.TryFind(ref address, out owner);
        nint offset = isKnown ? AddressOwners.OffsetOf(owner, ref address) : HappensBefore.Unknown;
        int size = (int)kind >> MemoryHook.SizeShift;
        kind -= size << MemoryHook.SizeShift;
        switch (kind)
        {
            case MemoryEvent.TakeAddress when owner is null:
                owners.AddStatic(ref address);
                break;
            case MemoryEvent.TakeAddress:
                owners.Add(owner);
                break;
            case MemoryEvent.Acquire:
                detector.Order.Acquire(actor, owner, offset);
                break;
            case MemoryEvent.Release:
                detector.Order.Release(actor, owner, offset);
                break;
            case MemoryEvent.Exchange:
                detector.Order.Acquire(actor, owner, offset);
                detector.Order.Release(actor, owner, offset);
                break;
            case >= MemoryEvent.Read when isKnown:
                detector.OnAccess(actor, owner, offset, kind, site, size);
                break;
        }
    }

    private static void OnObject(
        RaceDetector detector, Actor actor, AddressOwners owners, object subject, nint index, MemoryEvent kind, string? site)
    {
        switch (kind)
        {
            case MemoryEvent.TakeAddress:
                owners.Add(subject);
                break;
            case MemoryEvent.Enter:
                detector.Order.Enter(actor, subject);
                break;
            case MemoryEvent.Exit:
                detector.Order.Exit(actor, subject);
                break;
            case MemoryEvent.EnterAsReader:
                detector.Order.EnterAsReader(actor, subject);
                break;
            case MemoryEvent.ExitAsReader:
                detector.Order.ExitAsReader(actor, subject);
                break;

            // The console locks its StreamWriter. That lock would order all threads that print, and so hide their races.
            case MemoryEvent.Await or MemoryEvent.Signal when subject is StreamWriter:
                break;
            case MemoryEvent.Await:
                detector.Order.Await(actor, subject);
                break;
            case MemoryEvent.Signal:
                detector.Order.Signal(actor, subject);
                break;
            case MemoryEvent.UseThreadCache:
                detector.OnThreadCache(subject);
                break;
            case MemoryEvent.Exempt:
                detector.Exempt(subject);
                break;
            case MemoryEvent.UseFake:
                detector.Guide?.OnUseByTest(subject);
                break;
            case MemoryEvent.CreateInTest:
                detector.OnCreationByTest(subject);
                break;
            case MemoryEvent.StoreNewObject:
                actor.StoresNewObject = actor.Locks.Length > 0;
                break;
            case MemoryEvent.RequestLock:
                detector.OnLockRequest(actor, subject, site);
                break;
            case >= MemoryEvent.PeekObject:
                detector.OnCall(actor, subject, kind, site);
                break;
            case >= MemoryEvent.Read when subject is Array array && (nuint)index < (nuint)array.Length:
                detector.OnAccess(actor, array, AddressOwners.OffsetOf(array, index), kind, site);
                break;
        }
    }
}
