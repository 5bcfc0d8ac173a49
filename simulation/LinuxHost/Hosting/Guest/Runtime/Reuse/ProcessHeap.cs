// When the real collector runs depends on everything that the operating system process has allocated. So a hosted process sees only the
// collections that it requests: until then, the targets of its weak references are kept alive, and none of its finalizers is due.
//
// Real collections at fixed steps would be slow, and would still differ: optimized code releases its local variables earlier.

using System.Runtime.CompilerServices;
using System.Runtime.ConstrainedExecution;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Interception.Races.Detection;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>The weak references and finalizers of one hosted process.</summary>
internal sealed class ProcessHeap
{
    /// <summary>Above this size of the real heap, the targets are left to the real collector, so that memory stays bounded.</summary>
    private const long HeapBytesMax = 2L << 30;
    private const int TargetsPerMeasurement = 16;

    private readonly List<object> _targets = [];
    private readonly ConditionalWeakTable<object, Finalizable> _finalizable = [];
    private readonly PriorityQueue<object, (bool IsCritical, long Number)> _due = new();
    private long _created;
    private Thread? _finalizerThread;

    /// <summary>Returns whether the call is complete.</summary>
    public bool Answer(CollectorCall call, object? subject, object? dependent)
    {
        switch (call)
        {
            // The simulator never lists its own weak tables.
            case CollectorCall.ReferWeakly when subject is not null && dependent is not (Finalizable or ObjectHashes.Entry or Shadow):
                Keep(subject);
                return false;
            case CollectorCall.CreateFinalizable:
                _finalizable.TryAdd(subject!, new Finalizable(++_created));
                return false;
            case CollectorCall.SuppressFinalizer when _due.Count > 0 && subject is not null:
                Find(subject)?.Finalizer = 0;
                return false;
            case CollectorCall.Collect:
                // Drops the completed tasks, which would keep their results alive.
                _ = Caller.Unsimulated(Caller.Process!.Activity.Suspended);
                return Caller.Unsimulated(Collect);
            case CollectorCall.WaitForFinalizers:
                WaitForFinalizers();
                return true;
            default:
                return false;
        }
    }

    private Finalizable? Find(object subject) => _finalizable.TryGetValue(subject, out Finalizable? known) ? known : null;

    private void Keep(object target)
    {
        _targets.Add(target);
        if (_targets.Count % TargetsPerMeasurement == 0 && GC.GetTotalMemory(forceFullCollection: false) > HeapBytesMax)
        {
            _targets.Clear();
        }
    }

    // Always collects all generations, because the generation of an object depends on the real collections.
    private bool Collect()
    {
        List<GCHandle> handles = _targets.ConvertAll(static target => GCHandle.Alloc(target, GCHandleType.WeakTrackResurrection));
        _targets.Clear();

        // An object that a real collection has queued would keep others alive.
        FinalizerQueue.TakeAll(static (target, _) => GC.ReRegisterForFinalize(target));
        List<Action> restorations = Caller.Threads.WeakenAddresses();
        GC.Collect();
        restorations.ForEach(static restore => restore());
        FinalizerQueue.TakeAll(Schedule);
        _targets.AddRange(handles.Select(static handle => handle.Target).OfType<object>());
        handles.ForEach(static handle => handle.Free());
        return true;
    }

    private void Schedule(object target, nint finalizer)
    {
        if (Find(target) is not { } own)
        {
            GC.ReRegisterForFinalize(target);
            return;
        }

        own.Finalizer = finalizer;
        _due.Enqueue(target, (target is CriticalFinalizerObject, own.Number));
    }

    // Starts the thread even if nothing is due: the framework drops some handles only in the first run of a warm process.
    private void WaitForFinalizers()
    {
        Thread? running = _finalizerThread;
        if (running is null)
        {
            _finalizerThread = running = new Thread(RunFinalizers) { Name = ".NET Finalizer", IsBackground = true };
            running.UnsafeStart();
        }

        if (running != Thread.CurrentThread)
        {
            running.Join();
        }
    }

    private void RunFinalizers()
    {
        while (RunNextFinalizer())
        {
        }

        _finalizerThread = null;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private unsafe bool RunNextFinalizer()
    {
        if (_due.TryDequeue(out object? target, out _) && Find(target)!.Finalizer is not 0 and nint finalizer)
        {
            ((delegate*<object, void>)finalizer)(target);
        }

        return _due.Count > 0;
    }

    private sealed record Finalizable(long Number)
    {
        /// <summary>Set when the finalizer becomes due; zero if it is then suppressed.</summary>
        public nint Finalizer { get; set; }
    }
}
