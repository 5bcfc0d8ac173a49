// An async method that waits for a plain TaskCompletionSource or a channel touches nothing of the simulator, and it may be garbage that no
// search of the heap would find. Only the runtime sees it: for debuggers, it can enter every task into one table of the process.
//
// While a world tracks tasks, this class turns that on and supplies the table. Its comparer is called on the thread of each change, which
// tells the world of that thread. It maps all IDs of a thread to one key, so the table holds only the latest task of each thread.
// The price is a lock of the whole process for each await of a task. Events of TplEventSource cost several times as much, and have no task.
// A state search also turns the table on, without a tracker; UserThread explains why.
//
// With the same switch, the runtime lists each suspended call of a runtime-async method until it returns. Many calls of a run never do, and
// each would keep the whole run in memory. So those tables are replaced too.

using System.Runtime.ExceptionServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Tells the <see cref="TaskTracker"/> of the current thread about new tasks and thrown exceptions.</summary>
internal sealed class ActiveTaskHook : IEqualityComparer<int>
{
    // No task has this ID, so it marks the hook's own lookups.
    private const int OwnLookup = 0;

    private static readonly ThreadLocal<TaskTracker?> Tracker = new();

    private readonly Dictionary<int, Task> _table;
    private readonly ForgetfulTable<object> _timesOfCalls = new();
    private readonly ForgetfulTable<int> _timesOfTasks = new();
    private readonly Lock _gate = new();
    private (bool IsListing, Dictionary<int, Task>? Table) _ofDebugger;
    private (Dictionary<object, long>? OfCalls, Dictionary<int, long>? OfTasks) _timesOfDebugger;
    private int _worlds;

    private ActiveTaskHook()
    {
        _table = new Dictionary<int, Task>(capacity: 1, this);
        AppDomain.CurrentDomain.FirstChanceException += OnException;
    }

    /// <summary>The hook of this process; null on a runtime that lacks the table.</summary>
    public static ActiveTaskHook? Instance { get; } = Create();

    /// <summary>Begins to report the tasks of this thread.</summary>
    /// <returns>The tracker of an enclosing run, to pass to <see cref="Leave"/>.</returns>
    public TaskTracker? Enter(TaskTracker? tracker)
    {
        lock (_gate)
        {
            if (_worlds++ == 0)
            {
                _ofDebugger = (TaskInternals.ListsActiveTasks(), TaskInternals.ActiveTasks());
                _timesOfDebugger = (TaskInternals.TimesOfCalls(), TaskInternals.TimesOfTasks());
                TaskInternals.ActiveTasks() = _table;
                (TaskInternals.TimesOfCalls(), TaskInternals.TimesOfTasks()) = (_timesOfCalls.Entries, _timesOfTasks.Entries);
                TaskInternals.ListsActiveTasks() = true;
                TaskInternals.ReloadSwitch();
            }
        }

        TaskTracker? outer = Tracker.Value;
        outer?.Collect();
        Tracker.Value = tracker;
        _ = TakeLatest();
        return outer;
    }

    public void Leave(TaskTracker? outer)
    {
        _ = TakeLatest();
        _timesOfCalls.Clear();
        Tracker.Value = outer;
        lock (_gate)
        {
            if (--_worlds == 0)
            {
                (TaskInternals.ListsActiveTasks(), TaskInternals.ActiveTasks()) = _ofDebugger;
                (TaskInternals.TimesOfCalls(), TaskInternals.TimesOfTasks()) = _timesOfDebugger;
                TaskInternals.ReloadSwitch();
            }
        }
    }

    /// <summary>Removes and returns the task that this thread has entered last.</summary>
    public Task? TakeLatest()
    {
        lock (_table)
        {
            return _table.Remove(OwnLookup, out Task? task) ? task : null;
        }
    }

    bool IEqualityComparer<int>.Equals(int first, int second) => true;

    // The runtime calls this before it adds or removes a task, so the table still has the previous one.
    int IEqualityComparer<int>.GetHashCode(int taskId)
    {
        if (taskId != OwnLookup && Tracker.Value is { } tracker)
        {
            if (tracker.ExpectsTask)
            {
                tracker.Receive(_table.TryGetValue(OwnLookup, out Task? previous) ? previous : null);
            }

            tracker.Announce(taskId);
        }

        return Environment.CurrentManagedThreadId;
    }

    private static ActiveTaskHook? Create()
    {
        try
        {
            _ = (TaskInternals.ListsActiveTasks(), TaskInternals.ActiveTasks(), TaskInternals.TimesOfCalls(), TaskInternals.TimesOfTasks());
            return new ActiveTaskHook();
        }
        catch (MissingFieldException)
        {
            return null;
        }
    }

    private void OnException(object? sender, FirstChanceExceptionEventArgs thrown) => Tracker.Value?.NoteThrown(thrown.Exception);
}
