// A TaskScope knows its tasks, but `_ = ReadAsync()` is in no scope. So the world follows every .NET task that its code creates, and gives
// it to the simulated task that was running then. That answers three questions: which async methods of a process still wait, which
// exceptions nothing has observed, and whose code a work item of the thread pool is.
//
// A task arrives in two steps, because ActiveTaskHook is called before the runtime changes its table. The first call has only the task's
// ID: Announce notes which simulated task is running. At the next call, or in Collect, the task is in the table, and Receive stores it.
//
// Tracking takes a process-wide lock at each await of a task, which limits the gain from many cores.

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Assigns the .NET tasks of one run to their processes.</summary>
internal sealed class TaskTracker(World world, ActiveTaskHook hook)
{
    // These stay reachable until the run ends. Otherwise a finalizer, such as that of PeriodicTimer, could resume them on a real thread.
    private readonly HashSet<Task> _ofEndedProcesses = [];

    // The processes whose code may resume without its context. That of a strict machine does not, and is spared the cost.
    private readonly HashSet<Incarnation> _unrestricted = [];

    private readonly UncaughtMistakes _mistakes = new(world);

    // Built when it is first needed, which it never is for code that keeps its context.
    private Dictionary<Task, SimulatedTask>? _owners;
    private TaskTracker? _outer;
    private (Exception Exception, Machine Machine, TimeSpan At)? _assertion;
    private int _newestId;
    private (SimulatedTask? Task, Incarnation? Process) _creator;
    private (Exception? Exception, long Turn) _thrown;
    private bool _hasThrown;

    public UnobservedExceptions Unobserved { get; } = new(world);

    /// <summary>Whether a new task was announced, and not yet received.</summary>
    public bool ExpectsTask => _creator.Process is not null;

    private long Turn => world.Scheduler.Turn;

    /// <summary>Begins to track the tasks of the current thread.</summary>
    public void Start()
    {
        // The runtime assigns IDs in ascending order, when they are first needed.
        _newestId = new TaskCompletionSource().Task.Id;
        _outer = hook.Enter(this);
    }

    /// <summary>Also tracks the tasks of another thread of the run, until that thread calls <see cref="Leave"/>.</summary>
    public void Join() => hook.Enter(this);

    public void Leave()
    {
        Collect();
        hook.Leave(outer: null);
    }

    public void Stop()
    {
        Collect();
        hook.Leave(_outer);
        EndedWaits.Disconnect(_unrestricted.SelectMany(static process => process.AsyncMethods.Tasks()));
    }

    /// <summary>Notes that a task is about to be entered into the runtime's table, or removed from it.</summary>
    public void Announce(int taskId)
    {
        if (unchecked(taskId - _newestId) <= 0)
        {
            return;
        }

        _newestId = taskId;
        SimulatedTask? current = world.Scheduler.Current;
        _creator = (current, world.CallingProcess);
        if (_thrown.Exception is { } exception && _thrown.Turn == Turn && ExpectsTask && IsFailingTask())
        {
            // An async method that throws before its first wait creates a task that is never in the table.
            Unobserved.Suspect(exception, CreatorTask());
            _thrown = default;
        }
    }

    /// <summary>Receives the announced task; null if the runtime has removed it instead of adding it.</summary>
    public void Receive(Task? task)
    {
        if (task?.Id == _newestId)
        {
            SimulatedTask owner = CreatorTask();
            Add(task, owner);
            if (task.CreationOptions.HasFlag(TaskCreationOptions.LongRunning) && !world.IsIntercepted)
            {
                world.Fail(ViolationClass.Nondeterminism, Escapes.Name, EscapeAdvice.DescribeLongRunning(owner));
            }

            foreach (Task adapter in TaskInternals.AdaptersIn(task))
            {
                Add(adapter, owner);
            }
        }

        _creator = default;
    }

    /// <summary>Receives the last announced task now. Call it before reading the tasks of a process.</summary>
    public void Collect()
    {
        if (ExpectsTask)
        {
            Receive(hook.TakeLatest());
        }
    }

    public void NoteThrown(Exception exception)
    {
        if (exception is not OperationCanceledException)
        {
            Unobserved.Acquit(exception);
            (_thrown, _hasThrown) = ((exception, Turn), true);
        }

        if (world.RunningProcess is { IsAlive: true } process)
        {
            // The scenario may catch an assertion to try it again. In a program, a retry loop or an error page would hide it.
            _assertion ??= process.Machine != world.Harness && Assertions.IsFailure(exception)
                ? (exception, process.Machine, world.Now) : null;
            process.NoteThrown(exception);
            _mistakes.NoteThrown(process, exception);
            world.Interceptor?.NoteThrown(process, exception);
        }
    }

    /// <summary>Returns the simulated task that has created a task of a live process, or null.</summary>
    public SimulatedTask? OwnerOf(Task task)
    {
        Collect();
        if (_owners is null)
        {
            _owners = new(LiveProcesses().Sum(static process => process.AsyncMethods.Entries.Count));
            foreach ((Task known, SimulatedTask creator) in LiveProcesses().SelectMany(static process => process.AsyncMethods.Entries))
            {
                _owners[known] = creator;
            }
        }

        return _owners.TryGetValue(task, out SimulatedTask? owner) && owner.Incarnation.IsAlive ? owner : null;
    }

    public void Forget(Task task) => _owners?.Remove(task);

    /// <summary>Whether a task is that of an async method which has begun outside the run.</summary>
    public bool IsOfOutside(Task task) => TaskInternals.IsOfMethod(task) && OwnerOf(task) is null && !IsOfEndedProcess(task);

    public bool IsOfEndedProcess(Task task)
    {
        Collect();
        return _ofEndedProcesses.Contains(task);
    }

    /// <summary>Returns the tasks of the live processes, and then the unfinished ones of ended processes.</summary>
    public IEnumerable<Task> All() => LiveProcesses().SelectMany(static process => process.AsyncMethods.Tasks()).Concat(_ofEndedProcesses);

    /// <summary>Releases the tasks of a process that has ended. They stay known, so that their continuations are never run.</summary>
    public void Release(Incarnation process)
    {
        _ofEndedProcesses.UnionWith(process.AsyncMethods.Tasks().Where(static task => !task.IsCompleted));
        process.Services.Check();
        process.Services.HostStops.Clear();
        process.AsyncMethods.HandOver(Unobserved);
        if (_unrestricted.Contains(process))
        {
            EndedWaits.DropDelegates(process.AsyncMethods.Tasks());
        }
    }

    /// <summary>Reports an exception that nothing can observe any more. Call it when the run has ended without a violation.</summary>
    public void Conclude()
    {
        List<Exception> pending = [];
        foreach (Incarnation process in LiveProcesses())
        {
            process.Services.Check();
            pending.AddRange(process.AsyncMethods.Unobserved().Select(static failure => failure.Exception));
            FailedTasks.JudgeUnsuspected(process, searchesVariables: _hasThrown);
            process.AsyncMethods.HandOver(Unobserved);
        }

        _thrown = default;
        Unobserved.Conclude(pending);
        _mistakes.Conclude();
        if (_assertion is var (assertion, machine, at))
        {
            string statement = FormattableString.Invariant($"{machine.Name} has caught an assertion at {at.TotalSeconds:0.000} s");
            world.Fail(Violation.OfUnhandled(assertion, machine.Name, statement));
        }
    }

    // Whether the announced task is just receiving an exception. The search ends at the nearest async method, because
    // the frames beyond it may belong to another task, whose failure has resumed that method.
    private static bool IsFailingTask() =>
        InnerFrames.Find(static method => method.Name is "MoveNext" or "SetException" or "TrySetException") is { Name: not "MoveNext" };

    private void Add(Task task, SimulatedTask owner)
    {
        owner.Incarnation.AsyncMethods.Add(task, owner);
        _owners?[task] = owner;
        owner.Incarnation.NoteBegun(task, owner);
        if (!owner.Incarnation.Machine.CallsAreAwaited)
        {
            _unrestricted.Add(owner.Incarnation);
        }

        if (!owner.Incarnation.IsAlive)
        {
            _ofEndedProcesses.Add(task);
        }
    }

    private SimulatedTask CreatorTask() => _creator.Task ?? _creator.Process!.EnsureTimerTask();

    // The running process comes first, because it usually has the task that is looked for.
    private IEnumerable<Incarnation> LiveProcesses() => world.Machines.Prepend(world.Harness)
        .Select(static machine => machine.Process).OfType<Incarnation>()
        .OrderBy(process => process != world.Scheduler.Current?.Incarnation);
}
