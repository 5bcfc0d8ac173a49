using SimGraph.Hosting.Requests.Rows;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Executions;

namespace SimGraph.Regression.Sessions;

// The wrapped test usually runs by itself too, perhaps later and with the same fixture, and expects to sell the first seat. So the requests
// of the route are undone at the end. Earlier requests are not, because a fixture may remember their results, such as a registered user.

/// <summary>Undoes the requests of the route, unless something else has written since the first of them. Thread-safe.</summary>
internal sealed class RequestUndo(CallGate gate)
{
    private readonly Dictionary<(string Database, CallListener? Writer), long> _lastWrites = [];
    private readonly HashSet<CallListener?> _requests = [];
    private (SavedState State, long Writes)? _beginning;

    /// <summary>The number of calls so far that may have changed rows.</summary>
    public long Writes { get; private set; }

    public void OnCall(DatabaseCall call, CallListener? caller)
    {
        if (call.Describe().Writes)
        {
            lock (_lastWrites)
            {
                _lastWrites[(call.Database, caller)] = ++Writes;
            }
        }
    }

    /// <param name="request">A request of the route.</param>
    /// <param name="before">The state in which it began.</param>
    /// <param name="writes">The value of <see cref="Writes"/> at its arrival.</param>
    public void Add(CallListener request, SavedState before, long writes)
    {
        lock (_lastWrites)
        {
            _requests.Add(request);
            _beginning ??= (before, writes);
        }
    }

    public void Execute()
    {
        if (_beginning is not var (state, writes))
        {
            return;
        }

        try
        {
            gate.Exclusively(state.Databases, () =>
            {
                if (!HaveOthersWritten(state.Databases, writes))
                {
                    state.Restore();
                }
            });
        }
        catch (Exception exception) when (exception is DatabaseException or InconclusiveException)
        {
            // The test may have deleted its database. Otherwise the rows stay as the test has left them.
        }
    }

    private bool HaveOthersWritten(string[] databases, long since)
    {
        lock (_lastWrites)
        {
            return _lastWrites.Any(last => last.Value > since && databases.Contains(last.Key.Database) && !_requests.Contains(last.Key.Writer));
        }
    }
}
