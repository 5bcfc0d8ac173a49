using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Passes the events of hosted threads to the race detector of their process.</summary>
internal static unsafe class MemoryCalls
{
    public static void Install()
    {
        // Loads the assemblies that the detector needs, which a program must not notice.
        _ = default(VectorClock).With(0, 1).Join(default(VectorClock).With(1, 1));
        Answer(null, ref Unsafe.NullRef<byte>(), 0, MemoryEvent.TakeAddress, null);
        typeof(object).Assembly.GetType(HookType.FullName)!.GetField(HostedMemoryHook.Pointer)!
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
            bool isThroughReference = subject is null && index != EventOperands.StaticIndex && !Unsafe.IsNullRef(ref address);
            if (kind == MemoryEvent.FinePoint || (isThroughReference && EventOperands.IsPlainAccess(kind)))
            {
                self.Process!.Races.Schedule?.ReachFinePoint(self, site);
            }

            new ActorEvents(detector, actor, self.Addresses, self.Process!.Machine.World.Scheduler)
                .Answer(subject, ref address, index, kind, site);
        }
        finally
        {
            self.Actor = actor;
        }
    }
}
