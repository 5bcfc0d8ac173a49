// Tracks every live task, timer, connection, listener and file handle of one process; it is exact and always on. "No task outlives Stop"
// means that the ledger is empty when a program's main task returns. It is a doubly linked list with pooled entries, so adding and removing
// cost a few writes.

using System.Diagnostics;
using SimGraph.Runtime;

using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>The live resources of one process.</summary>
internal sealed class Ledger
{
    private readonly World _world;
    private readonly LedgerEntry _head = new();
    private readonly int[] _counts = new int[Enum.GetValues<LedgerKind>().Length];
    private LedgerEntry? _free;

    internal Ledger(World world)
    {
        _world = world;
        _head.Next = _head;
        _head.Previous = _head;
    }

    /// <summary>Number of live entries.</summary>
    public int Count { get; private set; }

    /// <summary>Number of entries, other than timers, that were ever added. It shows a check whether any are new.</summary>
    internal long Opened { get; private set; }

    /// <summary>Number of live entries of a kind.</summary>
    public int CountOf(LedgerKind kind) => _counts[(int)kind];

    /// <summary>The live entries, oldest first.</summary>
    public IReadOnlyList<LedgerEntry> Snapshot()
    {
        var entries = new List<LedgerEntry>(Count);
        for (LedgerEntry entry = _head.Next!; entry != _head; entry = entry.Next!)
        {
            entries.Add(entry);
        }

        return entries;
    }

    /// <summary>Registers a live resource.</summary>
    public LedgerEntry Add(LedgerKind kind, string name) => Add(kind, name, CurrentCreator());

    /// <summary>The running task, and its stack if the world captures stacks.</summary>
    internal (string Task, string? Stack) CurrentCreator()
    {
        bool keepsStack = _world.Options.CaptureStacks && _world.Scheduler.Steps >= _world.Options.StacksFromStep;
        SimulatedTask? task = _world.Scheduler.Current;

        // A file is opened after the disk's latency, when the real stack no longer has the caller.
        string? stack = !keepsStack ? null : CallSites.Capture() is [_, ..] real ? real : WaitChains.StackOf(task);
        return (task?.Path ?? "the harness", stack);
    }

    internal LedgerEntry Add(LedgerKind kind, string name, (string Task, string? Stack) creator)
    {
        LedgerEntry entry = _free ?? new LedgerEntry();
        _free = entry.Next;
        entry.Kind = kind;
        entry.Name = name;
        (entry.CreatedBy, entry.CreationStack) = creator;
        entry.CreatedAt = _world.Now;
        entry.BelongsToProcess = _world.Scheduler.Current is { BelongsToProcess: true };
        entry.Previous = _head.Previous;
        entry.Next = _head;
        _head.Previous!.Next = entry;
        _head.Previous = entry;
        _counts[(int)kind]++;
        Count++;
        Opened += kind == LedgerKind.Timer ? 0 : 1;
        return entry;
    }

    /// <summary>Removes a resource that has ended. Call it exactly once for each entry.</summary>
    public void Remove(LedgerEntry entry)
    {
        Invariant.Check(entry.Previous is not null, "a ledger entry is removed once");
        entry.Previous!.Next = entry.Next;
        entry.Next!.Previous = entry.Previous;
        entry.Previous = null;
        (entry.Body, entry.Task) = (null, null);
        (entry.Timer, entry.DescribeState, entry.FindThread, entry.IsIdle) = (null, null, null, null);
        entry.Stopping = CancellationToken.None;
        entry.Next = _free;
        _free = entry;
        _counts[(int)entry.Kind]--;
        Count--;
    }
}
