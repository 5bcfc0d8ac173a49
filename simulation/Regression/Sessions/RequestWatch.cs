using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Regression.Calls;

namespace SimGraph.Regression.Sessions;

/// <summary>Lists the calls of a request of the test, and lets the rows be saved before its first call to each database.</summary>
internal sealed class RequestWatch(Action<DatabaseCall> save) : CallListener
{
    private readonly List<ObservedCall> _calls = [];
    private readonly HashSet<string> _databases = [];
    private bool _hasEnded;

    /// <summary>Why the request cannot have trials. The request itself is never disturbed.</summary>
    public string? Obstacle { get; private set; } = System.Transactions.Transaction.Current is null ? null : InTransactionOfTest;

    private static string InTransactionOfTest => $"{RequestGaps.TransactionOfTest.Reason} {RequestGaps.TransactionOfTest.Remedy}";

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
                Obstacle ??= _databases.Add(call.Database) ? TrySave(call) : null;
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

    private string? TrySave(DatabaseCall call)
    {
        // EF Core has not seen the request begin this transaction.
        if (call.Transaction is System.Data.Common.DbTransaction)
        {
            return InTransactionOfTest;
        }

        try
        {
            save(call);
            return null;
        }
        catch (Exception exception) when (exception is InconclusiveException or DatabaseException)
        {
            return ObstacleOf(exception);
        }
    }
}
