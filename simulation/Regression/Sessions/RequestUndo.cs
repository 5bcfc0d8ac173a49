using SimGraph.Regression.Calls;
using SimGraph.Regression.Ownership;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Sessions;

// The wrapped test usually runs by itself too, perhaps later and with the same fixture, and expects unused rows, such as a full stock. So
// the requests of the route are undone at the end. Earlier requests are not, because a fixture may remember their results, such as a user.

/// <summary>Undoes the requests of the route, unless something else has changed rows since the first of them.</summary>
internal sealed class RequestUndo(CallGate gate)
{
    private SavedState? _beforeFirst, _afterLast;
    private bool _isPossible = true;

    /// <param name="before">The state in which a request of the route began.</param>
    /// <param name="after">The state in which it ended; null if some of its effects are unknown.</param>
    public void Add(SavedState before, SavedState? after) => Try(() =>
    {
        _isPossible = after is not null && (before.Databases is [] || _afterLast?.HasRowsOf(before) != false);
        (_beforeFirst, _afterLast) = before.Databases is [] ? (_beforeFirst, _afterLast) : (_beforeFirst ?? before, after);
    });

    public void Execute() => Try(() =>
    {
        using IDisposable closed = gate.Close(_afterLast?.Databases ?? []);
        if (_afterLast is not null && SavedState.SaveAgain([_afterLast]) is [var now] && now.HasRowsOf(_afterLast))
        {
            now.Rewind(_beforeFirst!, _afterLast.DifferencesFrom(_beforeFirst!)).Restore();
        }
    });

    private void Try(Action action)
    {
        try
        {
            if (_isPossible)
            {
                action();
            }
        }
        catch (Exception exception) when (exception is DatabaseException or InconclusiveException)
        {
            // The test may have deleted its database. Otherwise the rows stay as the test leaves them.
            _isPossible = false;
        }
    }
}
