using System.Collections.Concurrent;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Ownership;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Sessions;

/// <summary>Lists the calls of a request of the test, and lets the rows be saved before its first call to each database.</summary>
internal sealed class RequestWatch : CallListener, IDisposable
{
    private const string InUnseenTransaction = "The first call of the request is in a transaction that it has not begun through EF Core. "
        + "Let the test clean up without a transaction, and let the application begin its own with Database.BeginTransaction.";

    private readonly SavedState _state;
    private readonly Func<DatabaseCall, CallListener, IDisposable?> _save;
    private readonly ConcurrentQueue<IDisposable> _closures = [];
    private readonly ConcurrentDictionary<DriverWrite, bool> _driverWrites = [];
    private readonly List<ObservedCall> _calls = [];
    private readonly HashSet<(string Key, string Address)> _databases = [];
    private bool _hasEnded;
    private volatile bool _isSettled;

    /// <param name="state">Accounts for the writes of the request.</param>
    /// <param name="save">Adds the database of a call to that state, and returns what holds the calls of others.</param>
    public RequestWatch(SavedState state, Func<DatabaseCall, CallListener, IDisposable?> save)
    {
        (_state, _save) = (state, save);
        CoverageGap gap = RequestGaps.TransactionOfTest;
        Obstacle = System.Transactions.Transaction.Current is null ? null : $"{gap.Reason} {gap.Remedy}";
    }

    /// <summary>Why the request cannot have trials. The request itself is never disturbed.</summary>
    public string? Obstacle { get; private set; }

    public static string ObstacleOf(Exception exception) => exception is DatabaseException failure
        ? $"The rows cannot be saved and restored: {failure.Message.TrimEnd('.')}. {failure.Remedy}".TrimEnd()
        : exception.Message;

    public override bool OnSending(DatabaseCall call)
    {
        lock (_calls)
        {
            if (!_hasEnded)
            {
                _calls.Add(call.Describe() with { Owner = CallOwners.Request });
                Obstacle ??= _databases.Add((call.Database, call.Address)) ? TrySave(call) : null;
            }
        }

        return false;
    }

    public override void OnAdmitted(DatabaseCall call)
    {
        string? refusal = _isSettled ? null : _state.Begin(call);
        Obstacle ??= refusal;
    }

    public override void OnEnded(object id, int? changedRows, int readRows) => _state.End(id, changedRows, readRows);

    public override bool OnDriverWrite(DriverWrite write)
    {
        _driverWrites.TryAdd(write, true);
        return true;
    }

    public List<ObservedCall> End()
    {
        lock (_calls)
        {
            _hasEnded = true;
            return _calls;
        }
    }

    /// <summary>Returns the state in which the request has ended; null if there is an <see cref="Obstacle"/>.</summary>
    /// <param name="effects">Null if the request is never repeated.</param>
    public SavedState? Settle(SideEffects? effects)
    {
        _isSettled = true;
        try
        {
            if (_state.Databases is not [])
            {
                Obstacle ??= _driverWrites.Keys.Select(_state.RefusalOf).OfType<string>().Min(StringComparer.Ordinal);
                if (Obstacle is null)
                {
                    effects?.CheckOriginal(_state);
                }
            }

            return Obstacle is null ? _state.Advance() : null;
        }
        catch (Exception exception) when (exception is InconclusiveException or DatabaseException)
        {
            Obstacle = ObstacleOf(exception);
            return null;
        }
    }

    /// <summary>Lets the calls of workers and other tests continue.</summary>
    public void Dispose()
    {
        while (_closures.TryDequeue(out IDisposable? closure))
        {
            closure.Dispose();
        }
    }

    private string? TrySave(DatabaseCall call)
    {
        if (call.Transaction is System.Data.Common.DbTransaction)
        {
            return InUnseenTransaction;
        }

        try
        {
            if (_save(call, this) is { } closure)
            {
                _closures.Enqueue(closure);
            }

            return null;
        }
        catch (Exception exception) when (exception is InconclusiveException or DatabaseException)
        {
            return ObstacleOf(exception);
        }
    }
}
