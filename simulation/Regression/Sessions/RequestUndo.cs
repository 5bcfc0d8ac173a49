using SimGraph.Hosting.Requests.Rows;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Executions;

namespace SimGraph.Regression.Sessions;

// The wrapped test usually runs by itself too, perhaps later and with the same fixture, and expects unused rows, such as a full stock. So
// the requests of the route are undone at the end. Earlier requests are not, because a fixture may remember their results, such as a user.

/// <summary>Undoes the requests of the route, unless something else has changed rows since the first of them.</summary>
internal sealed class RequestUndo(CallGate gate)
{
    private SavedState? _beforeFirst, _afterLast;
    private bool _isPossible = true;

    /// <param name="request">A request of the route that has just ended.</param>
    /// <param name="before">The state in which it began.</param>
    public void Add(RequestWatch request, SavedState before) => Try(before, () =>
    {
        SavedState after = before.SaveAgain();
        _isPossible = !before.Databases.Any(request.HasOtherWriter) && _afterLast?.HasRowsOf(before) != false;
        (_beforeFirst, _afterLast) = (_beforeFirst ?? before, after);
    });

    public void Execute() => Try(_afterLast, () =>
    {
        if (_afterLast!.SaveAgain().HasRowsOf(_afterLast))
        {
            _beforeFirst!.Restore();
        }
    });

    private void Try(SavedState? state, Action action)
    {
        try
        {
            if (_isPossible && state is { Databases: [_, ..] databases })
            {
                gate.Exclusively(databases, action);
            }
        }
        catch (Exception exception) when (exception is DatabaseException or InconclusiveException)
        {
            // The test may have deleted its database. Otherwise the rows stay as the test leaves them.
            _isPossible = false;
        }
    }
}
