using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// The unfinished tasks that rewritten code has received from a call, and has not awaited or returned at once. They show whose work a
/// method of .NET or of a package is, as in <c>_ = http.GetAsync(url)</c>.
/// </summary>
internal sealed class UnawaitedCalls
{
    private const int PruneAtLeast = 64;

    private readonly List<UnawaitedCall> _calls = [];
    private readonly HashSet<Exception> _failuresOfUser = new(ReferenceEqualityComparer.Instance);
    private int _pruneAt = PruneAtLeast;

    public IEnumerable<UnawaitedCall> Pending => _calls.Where(static call => !call.Task.IsCompleted);

    /// <param name="result">A task, or a boxed <c>ValueTask</c>.</param>
    /// <param name="caller">A class of the calling assembly.</param>
    /// <param name="place">The calling method.</param>
    public void Add(object? result, RuntimeTypeHandle caller, string place)
    {
        if ((result as Task ?? RuntimeMembers.Read(result, "_obj") as Task) is not { IsCompletedSuccessfully: false } task)
        {
            return;
        }

        if (_calls.Count == _pruneAt)
        {
            ForgetEnded();
            _pruneAt = Math.Max(PruneAtLeast, 2 * _calls.Count);
        }

        _calls.Add(new UnawaitedCall(task, caller, place));
    }

    /// <summary>Whether an exception is that of a call which the user's code has made.</summary>
    public bool IsOfUser(Exception exception)
    {
        ForgetEnded();
        return _failuresOfUser.Contains(exception);
    }

    /// <summary>Call it before the collector judges the unobserved exceptions, which it does only for tasks that nothing keeps.</summary>
    public void ForgetEnded()
    {
        foreach (UnawaitedCall call in _calls)
        {
            if (TaskInternals.UnobservedExceptionOf(call.Task) is { } exception && call.IsOfUser)
            {
                _failuresOfUser.Add(exception);
            }
        }

        _calls.RemoveAll(static call => call.Task.IsCompleted);
    }
}

/// <param name="Task">The result of the call.</param>
/// <param name="Caller">A class of the assembly that has made it.</param>
/// <param name="Place">The calling method, with its file and line if it has symbols.</param>
internal readonly record struct UnawaitedCall(Task Task, RuntimeTypeHandle Caller, string Place)
{
    public bool IsOfUser => CodeOwners.IsOfUser(Type.GetTypeFromHandle(Caller)!.Assembly);

    public string Method => Place.Split(" (")[0];
}
