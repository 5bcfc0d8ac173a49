// The code under test reports each plain access, and all rewritten code its synchronization. A run listens only if it preempts threads at
// such accesses, or looks for data races.
//
// A test collects its results in objects that its machines share without locks, and relies on steps being atomic there. So the code of a
// test counts only where it uses a static field, or an object that it has created on a machine.

using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Races;

/// <summary>Receives the accesses to memory of one run.</summary>
internal sealed class RunAccesses
{
    // The race detector makes a run several times slower, and needs no rare schedule.
    private const int SeedsPerDetection = 8;

    private readonly InterceptedRun _run;
    private readonly AddressTable<object> _ofMachines;
    private object? _latestOwner;

    // The step that is in the middle of an update of the scenario's memory.
    private long _updatingTurn = -1;

    private RunAccesses(InterceptedRun run, bool detects)
    {
        (_run, _ofMachines) = (run, run.Part<AddressTable<object>>());
        run.World.Scheduler.Order = Races = detects ? new RunRaces(run) : null;
    }

    /// <summary>Null unless the run looks for data races.</summary>
    public RunRaces? Races { get; }

    /// <summary>Returns null if the run needs no accesses. The run that a report shows always looks for races.</summary>
    public static RunAccesses? Of(InterceptedRun run)
    {
        bool detects = run.World.Options.Seed % SeedsPerDetection == 1 || run.World.Options.CaptureStacks;
        return detects || run.Preemptions.PreemptsAtAccesses ? new(run, detects) : null;
    }

    /// <summary>Releases the objects whose addresses the code has lately taken.</summary>
    public void ForgetObjects()
    {
        _latestOwner = null;
        Races?.ForgetObjects();
    }

    [Replaces(PatchedFiles.HookType, "Access")]
    private static void Pass(object? subject, ref byte address, nint index, int kind, string? site)
    {
        if (InterceptedRun.Current.Accesses is { } accesses
            && (site is not null || accesses.Races is not null || kind is (int)MemoryEvent.CreateInTest or (int)MemoryEvent.TakeAddress))
        {
            accesses.Answer(subject, ref address, index, (MemoryEvent)kind, site);
        }
    }

    private void Answer(object? subject, ref byte address, nint index, MemoryEvent kind, string? site)
    {
        // Each process keeps a static field in an array.
        bool isStatic = index == EventOperands.StaticIndex && !Unsafe.IsNullRef(ref address);
        if (isStatic && _run.Process.LatestMemory is { } cell && Unsafe.AreSame(ref address, ref MemoryMarshal.GetArrayDataReference(cell)))
        {
            subject = cell;
        }

        // The code takes the address of an element before it changes that in place, and asks a collection for its enumerator.
        _latestOwner = kind is MemoryEvent.TakeAddress or MemoryEvent.ReadObject or MemoryEvent.FinePoint ? subject ?? _latestOwner
            : _latestOwner;
        Incarnation? process = _run.Preemptions.Preemptible;
        if (kind == MemoryEvent.CreateInTest && process is not null)
        {
            using var real = new RealScope();
            _ofMachines.Add(subject!, this);
        }
        else if (site is null)
        {
            Races?.Answer(subject, ref address, index, kind, site);
        }
        else if (AccessSite.IsOfTests(site) && !isStatic && !IsOfMachine(subject ?? _latestOwner))
        {
            // The operands of an update may be in the scenario's memory too.
            bool mayEnd = EventOperands.KindOf(kind) is not (MemoryEvent.Read or MemoryEvent.ReadReference);
            _updatingTurn = AccessSite.StartsUpdate(site) ? _run.World.Scheduler.Turn : mayEnd ? -1 : _updatingTurn;
        }
        else if (process is not null && kind != MemoryEvent.RequestLock)
        {
            if (_run.Preemptions.PreemptsAtAccesses && site is not AccessSite.Unnamed && _updatingTurn != _run.World.Scheduler.Turn
                && (EventOperands.IsPlainAccess(kind) || kind is >= MemoryEvent.PeekObject and <= MemoryEvent.FinePoint))
            {
                _run.Preemptions.PassAccess(site);
            }

            Races?.Answer(subject, ref address, index, kind, site, process.Machine.Name);
        }
    }

    private bool IsOfMachine(object? subject)
    {
        using var real = new RealScope();
        return subject is not null && _ofMachines.Find(subject) is not null;
    }
}
