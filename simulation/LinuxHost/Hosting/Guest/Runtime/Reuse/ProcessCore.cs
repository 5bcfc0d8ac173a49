using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>The ids, counters and pools of System.Private.CoreLib that each hosted process has for itself.</summary>
internal sealed class ProcessCore(Machine machine)
{
    // On Linux the main thread is 1, and the next two ids belong to threads of the runtime.
    private const int RuntimeThreads = 2;

    [ThreadStatic]
    private static (ProcessCore? Process, Thread? Thread, int Id) t_lastId;

    private readonly ulong _hashSeed = machine.World.Choose(machine.World.Site("hosted.hash-codes"), machine, 1 << 24);
    private readonly ConditionalWeakTable<Thread, StrongBox<int>> _threadIds = [];
    private readonly ConditionalWeakTable<object, object> _lockObjects = [];
    private readonly Dictionary<nint, object> _arrayPools = [];
    private readonly Dictionary<int, ulong> _hashedByType = [];
    private int _threads;
    private int _tasks;

    /// <summary>Identifies the process without keeping its memory alive.</summary>
    public object Token { get; } = new();

    public ProcessHeap Heap { get; } = new();

    /// <summary>What the program has allocated on all its threads; null until it first asks.</summary>
    public long? AllocatedBytes { get; set; }

    /// <summary>See <see cref="HashSeed"/>.</summary>
    public int HashSeed => (int)StableHash.Mix(_hashSeed + 1);

    /// <summary>Also called when a thread first runs for the process, so that ids do not depend on which code reads them.</summary>
    public int IdOf(Thread thread)
    {
        if (t_lastId.Process == this && t_lastId.Thread == thread)
        {
            return t_lastId.Id;
        }

        if (!_threadIds.TryGetValue(thread, out StrongBox<int>? id))
        {
            _threadIds.Add(thread, id = new StrongBox<int>(++_threads == 1 ? 1 : _threads + RuntimeThreads));
        }

        t_lastId = (this, thread, id.Value);
        return id.Value;
    }

    public int NextTaskId() => ++_tasks;

    /// <summary>Counts per type, so that a cache that only the first run of a warm process fills affects few objects.</summary>
    public ulong NextHash(int typeHash, bool isSeeded) => StableHash.Combine(
        StableHash.Combine((ulong)typeHash, ++CollectionsMarshal.GetValueRefOrAddDefault(_hashedByType, typeHash, out _)),
        isSeeded ? _hashSeed + 1 : 0);

    public object LockObjectOf(object shared) => _lockObjects.GetValue(shared, static _ => new object());

    public object ArrayPoolOf(Type element)
    {
        if (!_arrayPools.TryGetValue(element.TypeHandle.Value, out object? pool))
        {
            pool = Caller.Unsimulated(Create(element));
            _arrayPools.Add(element.TypeHandle.Value, pool);
        }

        return pool;

        static Func<object> Create(Type element) => () => Activator.CreateInstance(typeof(ProcessArrayPool<>).MakeGenericType(element))!;
    }
}
