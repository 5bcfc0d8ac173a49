// What a static constructor starts belongs to the process, and so does all that this work starts later. The mark for that flows with the
// execution context. A mark on the thread would also cover the continuation of a test that awaits such work.

using SimGraph.Simulation.Kernel.Leaks;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>The tasks that the threads of a schedule have created or queued, also inside .NET and packages.</summary>
internal sealed class ScheduleTasks
{
    private readonly List<Task> _tasks = [];
    private readonly AsyncLocal<int> _initializers = new();

    /// <summary>Oldest first, and without those that belong to the process.</summary>
    internal IReadOnlyList<Task> All => _tasks;

    /// <summary>Whether the work that the calling code starts belongs to the process.</summary>
    internal bool IsForProcess => _initializers.Value > 0;

    /// <summary>Records the work that the schedule begins; null unless it repeats the function of the test.</summary>
    internal GrowthWatch? Watch { get; set; }

    /// <summary>Notes that the calling code enters a static constructor (1), or leaves it (-1).</summary>
    internal void CountInitializer(int change) => _initializers.Value += change;

    internal void Add(Task task)
    {
        if (!IsForProcess)
        {
            _tasks.Add(task);
            if (Watch is not null)
            {
                using ScheduleThread.Scope atomic = ScheduleThread.Current!.EnterScheduler();
                Watch.Note(task);
            }
        }
    }
}
