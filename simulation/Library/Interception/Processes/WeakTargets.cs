// The moment of a real collection depends on all that the tests allocate. So a process sees only the collections that it requests, and
// until then the targets of its weak references are kept alive.

using System.Runtime.InteropServices;
using SimGraph.Simulation.Interception.Threads;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>The objects to which one process refers weakly.</summary>
internal sealed class WeakTargets
{
    private readonly List<object?> _targets = [];

    private static SimulatedProcess Process => InterceptedRun.Current.Process;

    [Detour("System.WeakReference", "Create")]
    [Detour("System.WeakReference`1", "Create")]
    [Detour("System.WeakReference", "set_Target")]
    [Detour("System.WeakReference`1", "SetTarget")]
    private static void Keep(object reference, object? target) => Process.Part<WeakTargets>()._targets.Add(target);

    // All generations are collected, because that of an object depends on the real collections.
    [Replaces("System.GC", "Collect")]
    private static void Collect()
    {
        SimulatedProcess process = Process;
        List<object?> targets = process.Part<WeakTargets>()._targets;
        if (targets.Count == 0 || StaticFields.IsInSharedInitializer)
        {
            return;
        }

        // An ended task would keep its result alive.
        process.Incarnation.World.Tasks!.Collect();
        process.Incarnation.AsyncMethods.Prune();
        process.Calls.ForgetEnded();
        InterceptedRun.Current.Accesses?.ForgetObjects();
        InterceptedRun.Current.Baton.EnsureSelf().Locks.Requested.RemoveAll(static gate => !HeldLocks.IsHeld(gate));
        using var real = new RealScope();
        List<WeakGCHandle<object?>> handles = targets.ConvertAll(static target => new WeakGCHandle<object?>(target));
        targets.Clear();
        GC.Collect();
        foreach (WeakGCHandle<object?> handle in handles)
        {
            targets.AddRange(handle.TryGetTarget(out object? survivor) ? [survivor] : []);
            handle.Dispose();
        }
    }
}
