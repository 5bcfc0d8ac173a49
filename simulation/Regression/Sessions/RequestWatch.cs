using System.Collections.Concurrent;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Regression.Calls;

namespace SimGraph.Regression.Sessions;

/// <summary>Lists the calls of a request of the test, and lets the rows be saved before its first call to each database.</summary>
internal sealed class RequestWatch : CallListener, IDisposable
{
    private const string InUnseenTransaction = "The first call of the request is in a transaction that it has not begun through EF Core. "
        + "Let the test clean up without a transaction, and let the application begin its own with Database.BeginTransaction.";

    private readonly DatabaseEvents _events;
    private readonly Action<DatabaseCall> _save;
    private readonly ConcurrentDictionary<string, bool> _writtenByOthers = [];
    private readonly List<ObservedCall> _calls = [];
    private readonly HashSet<(string Key, string Address)> _databases = [];
    private bool _hasEnded;

    public RequestWatch(DatabaseEvents events, Action<DatabaseCall> save)
    {
        (_events, _save) = (events, save);
        events.Admitted += NoteOtherWriter;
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

    public List<ObservedCall> End()
    {
        lock (_calls)
        {
            _hasEnded = true;
            return _calls;
        }
    }

    /// <summary>Whether a worker or another request has written to a database through EF Core since this request has arrived.</summary>
    public bool HasOtherWriter(string database) => _writtenByOthers.ContainsKey(database);

    public void Dispose() => _events.Admitted -= NoteOtherWriter;

    private void NoteOtherWriter(DatabaseCall call, CallListener? caller)
    {
        if (caller != this && !HasOtherWriter(call.Database) && call.Describe().Writes)
        {
            _writtenByOthers[call.Database] = true;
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
            _save(call);
            return null;
        }
        catch (Exception exception) when (exception is InconclusiveException or DatabaseException)
        {
            return ObstacleOf(exception);
        }
    }
}
