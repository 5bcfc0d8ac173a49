using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Kernel;

/// <summary>Selects the continuations that one <see cref="Starvation"/> holds back, and describes them.</summary>
internal abstract class StarvedWork
{
    public bool HoldsOnlyReads => this is Reads;

    /// <summary>The name under which the fault is counted.</summary>
    public string Counter => HoldsOnlyReads ? "machine.starvation.reads" : "machine.starvation";

    /// <summary>The tasks whose paths contain a name as whole segments: <c>wal/flush</c>, or everything in the scope <c>wal</c>.</summary>
    public static StarvedWork Named(string name) =>
        new Paths($"'{name}'", path => $"/{path}/".Contains($"/{name}/", StringComparison.Ordinal));

    /// <summary>The step that resumes one preempted thread.</summary>
    public static StarvedWork OfThread(object thread, string place) => new OneThread(thread, place);

    /// <summary>Decodes a fault's amount. Paths that differ only in numbers are one kind, so that rare kinds get their share.</summary>
    public static StarvedWork Drawn(Incarnation process, int amount)
    {
        (long number, long target) = Math.DivRem(Math.Abs((long)amount), Enum.GetValues<StarvationTarget>().Length);
        SimulatedTask? cause = process.World.Scheduler.Interrupted is { } task && task.Incarnation == process ? task : null;
        switch ((StarvationTarget)target)
        {
            case StarvationTarget.Task or StarvationTarget.Operation:
                return new OneTask(cause, holdsOnce: (StarvationTarget)target == StarvationTarget.Operation);
            case StarvationTarget.Reads or StarvationTarget.NextRead:
                return new Reads(holdsOnce: (StarvationTarget)target == StarvationTarget.NextRead);
        }

        string[] kinds =
        [
            .. process.Ledger.Snapshot().Where(static entry => entry.Kind == LedgerKind.Task).Select(static entry => entry.Name)
                .DistinctBy(StableHash.OfLetters).Order(StringComparer.Ordinal),
        ];
        string drawn = kinds[number % kinds.Length];
        int slash = (StarvationTarget)target == StarvationTarget.Scope ? drawn.LastIndexOf('/') : -1;
        ulong kind = StableHash.OfLetters(drawn);
        return slash < 0 ? new Paths($"task {drawn}", path => StableHash.OfLetters(path) == kind)
            : new Paths($"scope {drawn[..slash]}", path => path.AsSpan().StartsWith(drawn.AsSpan(0, slash + 1)));
    }

    /// <summary>Whether to hold a continuation. <paramref name="followsRead"/> is true while a completed disk read queues it.</summary>
    public abstract bool Takes(SimulatedTask task, object? state, bool followsRead);

    private sealed class Paths(string description, Func<string, bool> matches) : StarvedWork
    {
        private readonly Dictionary<string, bool> _known = new(StringComparer.Ordinal);

        public override bool Takes(SimulatedTask task, object? state, bool followsRead) =>
            _known.TryGetValue(task.Path, out bool isMatch) ? isMatch : _known[task.Path] = matches(task.Path);

        public override string ToString() => description;
    }

    private sealed class OneTask(SimulatedTask? cause, bool holdsOnce) : StarvedWork
    {
        private SimulatedTask? _task = cause;
        private bool _isSpent;

        public override bool Takes(SimulatedTask task, object? state, bool followsRead)
        {
            if (_isSpent || task != (_task ??= task))
            {
                return false;
            }

            _isSpent = holdsOnce;
            return true;
        }

        public override string ToString() => $"{(holdsOnce ? "one operation in " : null)}task {_task?.Path}";
    }

    private sealed class OneThread(object thread, string place) : StarvedWork
    {
        private bool _isSpent;

        public override bool Takes(SimulatedTask task, object? state, bool followsRead) => !_isSpent && (_isSpent = state == thread);

        public override string ToString() => $"a thread {place}";
    }

    private sealed class Reads(bool holdsOnce) : StarvedWork
    {
        private readonly HashSet<SimulatedTask> _taken = [];

        public override bool Takes(SimulatedTask task, object? state, bool followsRead) =>
            followsRead && (!holdsOnce || _taken.Add(task));

        public override string ToString() => holdsOnce ? "the next disk read in each task" : "every disk read";
    }
}
