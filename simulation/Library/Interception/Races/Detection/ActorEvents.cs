using System.Runtime.CompilerServices;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Passes the events that the rewritten code of one actor reports to the race detector.</summary>
internal readonly ref struct ActorEvents(RaceDetector detector, Actor actor, AddressOwners owners, Scheduler scheduler)
{
    /// <summary>The arguments are those that <c>MemoryHook</c> creates for each event.</summary>
    public void Answer(object? subject, ref byte address, nint index, MemoryEvent kind, string? site)
    {
        if (EventOperands.KindOf(kind) >= MemoryEvent.PassArray)
        {
            var use = (BufferUse)((int)kind >> EventOperands.SizeShift);
            new BufferCalls(detector, actor, owners, scheduler).Answer(subject, ref address, index, EventOperands.KindOf(kind), use, site);
        }
        else if (!Unsafe.IsNullRef(ref address))
        {
            OnAddress(subject, ref address, index == EventOperands.StaticIndex, kind, site);
        }
        else if (kind == MemoryEvent.UseThreadLocal && !actor.UsesThreadLocals)
        {
            actor.UsesThreadLocals = true;
            detector.Order.Await(actor, Thread.CurrentThread);
        }
        else if (subject is not null || kind == MemoryEvent.Signal)
        {
            OnObject(subject!, index, kind, site);
        }
    }

    private void OnAddress(object? owner, ref byte address, bool isStatic, MemoryEvent kind, string? site)
    {
        bool isKnown = owner is not null || isStatic || owners.TryFind(ref address, out owner);
        nint offset = isKnown ? AddressOwners.OffsetOf(owner, ref address) : HappensBefore.Unknown;
        int size = (int)kind >> EventOperands.SizeShift;
        kind -= size << EventOperands.SizeShift;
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

    private void OnObject(object subject, nint index, MemoryEvent kind, string? site)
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
