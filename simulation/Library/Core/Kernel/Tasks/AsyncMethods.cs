using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>The .NET tasks that one process has created: those of its async methods, of <c>Task.Run</c> and of combinators.</summary>
internal sealed class AsyncMethods(Incarnation process)
{
    private const int PruneAtLeast = 64;

    private readonly List<(Task Task, SimulatedTask Owner)> _tasks = [];
    private int _pruneAt = PruneAtLeast;

    public IReadOnlyList<(Task Task, SimulatedTask Owner)> Entries => Current();

    public void Add(Task task, SimulatedTask owner)
    {
        if (_tasks.Count == _pruneAt)
        {
            Prune();
            _pruneAt = Math.Max(PruneAtLeast, 2 * _tasks.Count);
        }

        _tasks.Add((task, owner));
    }

    /// <summary>Forgets the tasks that have ended, unless their exceptions may still be lost.</summary>
    public void Prune() => _tasks.RemoveAll(one => one.Task.IsCompleted
        && (TaskInternals.UnobservedExceptionOf(one.Task) ?? FailedTasks.UnnoticedTimeoutOf(one.Task)) is null && Forget(one.Task));

    public IEnumerable<Task> Tasks() => Current().Select(static entry => entry.Task);

    /// <summary>Whether a method of a running task awaits or keeps this task, or one that waits for it.</summary>
    public bool IsKept(Task task)
    {
        IEnumerable<Task> keepers = Current().Where(static one => !one.Owner.HasEnded && !one.Task.IsCompleted)
            .Select(static one => one.Task);
        HashSet<Task> kept = [.. HeldTasks.In(keepers)];
        HashSet<Task> seen = [];
        Task? next = task;
        while (next is not null && !kept.Contains(next) && seen.Add(next))
        {
            next = TaskInternals.WaiterOf(next);
        }

        return next is not null && kept.Contains(next);
    }

    /// <summary>Returns the async methods that are suspended, and the work of <c>Task.Run</c> that has not begun, oldest first.</summary>
    public IReadOnlyList<WaitingMethod> Waiting(bool includesDotNet = false, bool isOfProcess = false) =>
    [
        .. Current().Where(entry => entry.Owner.BelongsToProcess == isOfProcess)
            .Select(entry => WaitingMethod.Of(entry.Task, entry.Owner, includesDotNet)).OfType<WaitingMethod>(),
    ];

    /// <summary>
    /// Names the methods that have resumed or begun on the pool, and that run now; null if there are none. Another thread may call it.
    /// </summary>
    public string? DescribeRunning()
    {
        IEnumerable<string> running =
            from entry in Snapshot()
            let method = entry.Task is { IsCompleted: false } task ? RunningMethodOf(task) : null
            where method is not null && CallSites.IsOwn(method.DeclaringType)
            select $"{CallSites.NameOf(method)} ({SourceLines.Of(method, 0)?.ToString() ?? "no symbols"})";
        return string.Join(", ", running) is [_, ..] names ? $"in or below {names}" : null;
    }

    /// <summary>Returns the exceptions of the faulted tasks that nothing has awaited or inspected so far.</summary>
    public IReadOnlyList<(Exception Exception, SimulatedTask Owner)> Unobserved() => [.. Current()
        .Select(static entry => (Exception: TaskInternals.UnobservedExceptionOf(entry.Task)!, entry.Owner))
        .Where(static failure => failure.Exception is not null)];

    /// <summary>Lets the collector judge the unobserved exceptions, and therefore forgets the tasks that have ended.</summary>
    public void HandOver(UnobservedExceptions judge)
    {
        foreach ((Exception exception, SimulatedTask owner) in Unobserved())
        {
            judge.Suspect(exception, owner);
        }

        _tasks.RemoveAll(entry => entry.Task.IsCompleted && Forget(entry.Task));
        process.Calls?.ForgetEnded();
    }

    private bool Forget(Task task)
    {
        process.World.Tasks?.Forget(task);
        return true;
    }

    // The run's thread may be growing the list, and then its array and its count do not fit for a moment.
    private (Task Task, SimulatedTask Owner)[] Snapshot()
    {
        try
        {
            return CollectionsMarshal.AsSpan(_tasks).ToArray();
        }
        catch (InvalidOperationException)
        {
            return [];
        }
    }

    // The code of an async lambda is in its state machine.
    private static MethodInfo? RunningMethodOf(Task task)
    {
        if (TaskInternals.StateMachineOf(task) is { } machine)
        {
            return TaskInternals.IsRunning(machine) ? WaitingMethod.MoveNextOf(machine) : null;
        }

        MethodInfo? body = task.Status == TaskStatus.Running ? TaskInternals.DelegateOf(task)?.Method : null;
        return body?.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType.GetMethod("MoveNext", RuntimeMembers.Any) ?? body;
    }

    private List<(Task Task, SimulatedTask Owner)> Current()
    {
        process.World.Tasks?.Collect();
        return _tasks;
    }
}
