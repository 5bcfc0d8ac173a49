using System.Data;
using System.Transactions;

namespace SimGraph.Regression.Calls;

// Workers and parallel tests must neither see the rows of a trial nor change them. So their calls wait while the gate is closed. It closes
// only between their transactions, because a held transaction would keep its locks.

/// <summary>Gives the trials exclusive use of some databases. Thread-safe.</summary>
internal sealed class CallGate
{
    private const int AttemptsMax = 150, AttemptMilliseconds = 200;

    // The commands and transactions that are under way. It is also the lock.
    private readonly Dictionary<object, DatabaseCall> _open = [];
    private IReadOnlyCollection<string> _closed = [];
    private List<(DatabaseCall Call, TaskCompletionSource Permit)> _held = [];

    /// <summary>Blocks while the database of the call is closed.</summary>
    public void Enter(DatabaseCall call)
    {
        var permit = new TaskCompletionSource();
        lock (_open)
        {
            if (IsClosedTo(call) && !_open.Values.Any(earlier => SharesContextOrTransaction(call, earlier)))
            {
                _held.Add((call, permit));
            }
            else
            {
                Admit(call, permit);
            }
        }

        // The thread pool replaces a thread that waits for a task.
        permit.Task.Wait();
        if (call.Transaction is Transaction scope)
        {
            scope.TransactionCompleted += (_, _) => Leave(scope);
        }
    }

    /// <param name="id">See <see cref="DatabaseCall.Id"/>.</param>
    public void Leave(object id)
    {
        lock (_open)
        {
            _open.Remove(id);
            Monitor.PulseAll(_open);
        }
    }

    /// <summary>Executes an action while no other call of EF Core uses these databases. Only one thread may call it at a time.</summary>
    public void Exclusively(IReadOnlyCollection<string> databases, Action action)
    {
        try
        {
            Close(databases);
            action();
        }
        finally
        {
            Open();
        }
    }

    private static bool SharesContextOrTransaction(DatabaseCall call, DatabaseCall earlier) =>
        earlier.Context == call.Context || call.Transaction?.Equals(earlier.Transaction) == true;

    private bool IsClosedTo(DatabaseCall call) => _closed.Count > 0 && _closed.Contains(call.Database);

    private void Admit(DatabaseCall call, TaskCompletionSource permit)
    {
        _open[call.Id] = call;
        if (call.Transaction is Transaction scope)
        {
            _open[scope] = call;
        }

        permit.SetResult();
    }

    private void Close(IReadOnlyCollection<string> databases)
    {
        lock (_open)
        {
            _closed = databases;
            for (int attempts = 1; !Drains(); attempts++)
            {
                if (attempts == AttemptsMax)
                {
                    throw new InconclusiveException(
                        "A test or a worker keeps a transaction or a query open on the database. Give this test a database of its own.");
                }

                // An open transaction may be waiting for one of the held calls.
                Open();
                _closed = databases;
            }
        }
    }

    private bool Drains()
    {
        long end = Environment.TickCount64 + AttemptMilliseconds;
        while (IsInUse() && end - Environment.TickCount64 is > 0 and var left)
        {
            Monitor.Wait(_open, (int)left);
        }

        return !IsInUse();
    }

    // A failed BEGIN has no further event, so a closed connection ends its calls too. Only a TransactionScope outlives its connection.
    private bool IsInUse()
    {
        foreach (object id in _open.Where(static one => one is { Key: not Transaction, Value.Connection.State: ConnectionState.Closed })
            .Select(static one => one.Key).ToArray())
        {
            _open.Remove(id);
        }

        return _open.Values.Any(IsClosedTo);
    }

    private void Open()
    {
        lock (_open)
        {
            _held.ForEach(held => Admit(held.Call, held.Permit));
            (_closed, _held) = ([], []);
        }
    }
}
