namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>
/// The unfinished tasks that rewritten code has received from a call, and has not awaited or returned at once. They show whose work a
/// method of .NET or of a package is, as in <c>_ = http.GetAsync(url)</c>.
/// </summary>
internal sealed class UnawaitedCalls
{
    private const int PruneAtLeast = 64;

    private readonly List<UnawaitedCall> _calls = [];
    private int _pruneAt = PruneAtLeast;

    /// <summary>Includes those that have failed.</summary>
    public IReadOnlyList<UnawaitedCall> All => _calls;

    public IEnumerable<UnawaitedCall> Pending => _calls.Where(static call => !call.Task.IsCompleted);

    public void Add(object? result, RuntimeTypeHandle caller, string place)
    {
        if (result is not (Task task and ({ IsCompleted: false } or { IsFaulted: true })))
        {
            return;
        }

        if (_calls.Count == _pruneAt)
        {
            _calls.RemoveAll(static call => call.Task is { IsCompleted: true, IsFaulted: false });
            _pruneAt = Math.Max(PruneAtLeast, 2 * _calls.Count);
        }

        _calls.Add(new UnawaitedCall(task, caller, place));
    }
}

/// <param name="Task">The result of the call.</param>
/// <param name="Caller">A class of the assembly that has made it.</param>
/// <param name="Place">The calling method, with its file and line if it has symbols.</param>
internal readonly record struct UnawaitedCall(Task Task, RuntimeTypeHandle Caller, string Place);
