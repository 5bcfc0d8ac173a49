using System.Data;
using System.Transactions;

namespace SimGraph.Regression.Calls;

// Workers and parallel tests must neither see the rows of a trial nor change them, and their rows must not be taken for those of a request.
// So their calls wait while the gate is closed. It closes only between their transactions, because a held transaction would keep its locks.

/// <summary>Gives a request or its trials exclusive use of some databases. Thread-safe.</summary>
internal sealed class CallGate
{
    private const int AttemptsMax = 150, AttemptMilliseconds = 200;

    // The commands and transactions that are under way. It is also the lock.
    private readonly Dictionary<object, Passage> _open = [];
    private readonly List<Closure> _closures = [];
    private readonly List<Passage> _held = [];

    /// <summary>Blocks while the database of the call is closed.</summary>
    public void Enter(DatabaseCall call, CallListener? caller)
    {
        var passage = new Passage(call, caller, new TaskCompletionSource());
        lock (_open)
        {
            if (IsClosedTo(passage) && !_open.Values.Any(earlier => SharesContextOrTransaction(call, earlier.Call)))
            {
                _held.Add(passage);
            }
            else
            {
                Admit(passage);
            }
        }

        // The thread pool replaces a thread that waits for a task.
        passage.Permit.Task.Wait();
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

    /// <summary>Returns when no call of EF Core uses these databases. Further calls wait until the result is disposed.</summary>
    /// <param name="databases">See <see cref="DatabaseCall.Database"/>.</param>
    /// <param name="owner">The request whose calls still pass, if any.</param>
    public IDisposable Close(IReadOnlyCollection<string> databases, CallListener? owner = null)
    {
        var closure = new Closure(this, databases, owner);
        lock (_open)
        {
            for (int attempts = 0; attempts < AttemptsMax; attempts++)
            {
                _closures.Add(closure);
                if (Drains(closure))
                {
                    return closure;
                }

                // An open transaction may be waiting for one of the held calls.
                closure.Dispose();
            }
        }

        throw new InconclusiveException(
            "A test or a worker keeps a transaction or a query open on the database. Give this test a database of its own.");
    }

    private static bool SharesContextOrTransaction(DatabaseCall call, DatabaseCall earlier) =>
        earlier.Context == call.Context || call.Transaction?.Equals(earlier.Transaction) == true;

    private bool IsClosedTo(Passage passage) => _closures.Exists(closure => closure.Stops(passage));

    private void Admit(Passage passage)
    {
        _open[passage.Call.Id] = passage;
        if (passage.Call.Transaction is Transaction scope)
        {
            _open[scope] = passage;
        }

        passage.Permit.SetResult();
    }

    private bool Drains(Closure closure)
    {
        long end = Environment.TickCount64 + AttemptMilliseconds;
        while (IsInUse(closure) && end - Environment.TickCount64 is > 0 and var left)
        {
            Monitor.Wait(_open, (int)left);
        }

        return !IsInUse(closure);
    }

    // A failed BEGIN has no further event, so a closed connection ends its calls too. Only a TransactionScope outlives its connection.
    private bool IsInUse(Closure closure)
    {
        foreach (object id in _open
            .Where(static one => one is { Key: not Transaction, Value.Call.Connection.State: ConnectionState.Closed })
            .Select(static one => one.Key).ToArray())
        {
            _open.Remove(id);
        }

        return _open.Values.Any(closure.Stops);
    }

    private void Open(Closure closure)
    {
        lock (_open)
        {
            _closures.Remove(closure);
            _held.FindAll(passage => !IsClosedTo(passage)).ForEach(Admit);
            _held.RemoveAll(static passage => passage.Permit.Task.IsCompleted);
        }
    }

    private sealed record Passage(DatabaseCall Call, CallListener? Caller, TaskCompletionSource Permit);

    private sealed class Closure(CallGate gate, IReadOnlyCollection<string> databases, CallListener? owner) : IDisposable
    {
        public bool Stops(Passage passage) => (owner is null || passage.Caller != owner) && databases.Contains(passage.Call.Database);

        public void Dispose() => gate.Open(this);
    }
}
