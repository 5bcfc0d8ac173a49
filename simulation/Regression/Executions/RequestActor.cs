using System.Data.Common;
using System.Diagnostics;
using Microsoft.EntityFrameworkCore;
using SimGraph.Hosting.Contracts;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Ownership;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;
using static SimGraph.Simulation.Faults.MachineFaultKind;
using ThreadState = System.Threading.ThreadState;

namespace SimGraph.Regression.Executions;

/// <summary>One copy of a request. Each of its calls waits for a permit of the <see cref="CallScheduler"/>. Thread-safe.</summary>
/// <param name="owner">See <see cref="ObservedCall.Owner"/>.</param>
/// <param name="shared">What all actors of a search share. It is also their lock.</param>
/// <param name="state">Accounts for its writes.</param>
internal sealed class RequestActor(int owner, ActorGroup shared, SavedState state) : CallListener
{
    private const string SerializationFailure = "40001";
    private const int ExceptionsMax = 256, OtherTasksMilliseconds = 1000;

    private readonly List<ActorCall> _open = [];
    private readonly List<Thread> _threads = [];
    private readonly List<Exception> _exceptions = [];
    private readonly HashSet<DbContext?> _contextsInTransaction = [];

    // The calls within which the current code runs. An interceptor may make a call within another, and that order is fixed.
    private readonly AsyncLocal<ActorCall[]> _enclosing = new();

    // Each transaction, with the failure that has aborted it.
    private readonly Dictionary<object, MachineFaultKind?> _transactions = [];
    private SourceFrame[] _stack = [];
    private int _connecting;
    private bool _hasSentBegin;
    private bool _hasEnded;

    public int Owner => owner;

    /// <summary>Null until the request has ended.</summary>
    public WebAnswer? Response
    {
        get => shared.Read(() => field);
        set => shared.Change(() =>
        {
            field = value;
            NoteUnawaitedWrite();
        });
    }

    /// <summary>The call that waits for its permit, if any.</summary>
    public ActorCall? Next => shared.Read(() => _open.Find(static call => call.IsWaiting));

    /// <summary>The calls that the server is executing, or whose rows are being read.</summary>
    public ActorCall[] Running => shared.Read(() => _open.Where(static call => !call.IsWaiting).ToArray());

    /// <summary>Whether it opens a connection, or has a thread that is not blocked.</summary>
    public bool IsWorking =>
        shared.Read(() => _connecting > 0 || _threads.Exists(static thread => !thread.ThreadState.HasFlag(ThreadState.WaitSleepJoin)));

    /// <summary>Whether it has responded, and no task that it has started is still at work.</summary>
    public bool IsDone => shared.Read(() => Response is not null && !IsWorking && _open.TrueForAll(static call => call.IsExecuted));

    public Exception[] Exceptions => shared.Read(_exceptions.ToArray);

    /// <summary>Fails its waiting and later calls, so that it cannot change the rows of the next execution.</summary>
    public void End() => shared.Change(() =>
    {
        _hasEnded = true;
        _open.ForEach(static call => call.Permit.TrySetResult(TransientError));
    });

    /// <summary>Their locks would prevent the restoration of the rows.</summary>
    public void RollBackLeakedTransactions()
    {
        foreach (DbContext? context in shared.Read(() => IsDone ? _contextsInTransaction.ToArray() : []))
        {
            context?.Database.CurrentTransaction?.Dispose();
        }
    }

    public override bool OnSending(DatabaseCall call)
    {
        if (shared.HasEnded)
        {
            return false;
        }

        RememberStack();
        ActorCall? pending = null;
        shared.Change(() => pending = Add(call));
        if (pending!.Permit.Task.Result is (RequestLost or TransientError) and var failure)
        {
            throw Fail(pending, failure);
        }

        if (state.Begin(call) is { } refusal)
        {
            shared.Refusal ??= refusal;
            state.End(call.Id, changedRows: 0, readRows: 0);
            throw Fail(pending, TransientError);
        }

        return true;
    }

    public override bool OnDriverWrite(DriverWrite write)
    {
        string? refusal = shared.HasEnded ? null : state.RefusalOf(write);
        shared.Refusal ??= refusal;
        return refusal is null;
    }

    public override void OnExecuted(object id, object? result)
    {
        if (Find(id) is not { } call)
        {
            return;
        }

        AwaitOtherTasks();
        call.NoteChangedRows(result as int?);
        if (call.Observed.Fault == AnswerLost)
        {
            // The rest of a batch is executed when its reader closes.
            (result as DbDataReader)?.Dispose();
            state.End(id, result as int?, readRows: 0);
            throw Fail(call, AnswerLost);
        }

        if (result is DbDataReader { FieldCount: > 0, HasRows: false })
        {
            call.Observed = call.Observed with { Answer = "0 rows", HasNoRows = true };
        }

        shared.Change(() =>
        {
            call.IsExecuted = true;
            _contextsInTransaction.Add(id as DbContext);
            _open.RemoveAll(one => one == call && result is not DbDataReader);
        });
    }

    public override void OnEnded(object id, int? changedRows, int readRows)
    {
        state.End(id, changedRows, readRows);
        shared.Change(() => _contextsInTransaction.Remove(id as DbContext));
        if (Find(id) is { } call)
        {
            call.NoteChangedRows(changedRows);
            shared.Change(() => _open.Remove(call));
        }
    }

    public override void OnConnecting(bool begins)
    {
        shared.Change(() => _connecting = Math.Max(0, _connecting + (begins ? 1 : -1)));
        if (begins)
        {
            RememberStack();
        }
    }

    public override void OnSaving() => RememberStack();

    public override void OnThreadSwitch(bool begins) => shared.Change(() =>
    {
        _threads.Remove(Thread.CurrentThread);
        _threads.AddRange(begins ? [Thread.CurrentThread] : []);
    });

    /// <summary>Receives each exception when it is thrown. EF Core has no event for a failed BEGIN, or for the rest of a batch.</summary>
    public void OnThrown(Exception exception) => shared.Change(() =>
    {
        bool isNew = !_exceptions.Remove(exception);
        _exceptions.Add(exception);
        _exceptions.RemoveRange(0, Math.Max(0, _exceptions.Count - ExceptionsMax));
        Array.ForEach(_enclosing.Value ?? [], static call => call.HasThrown = true);
        if (isNew && exception is DbException { SqlState: var code } && Running is [var call])
        {
            string answer = $"error {code}".TrimEnd();
            call.Observed = call.Observed with { Answer = answer, IsError = true, IsSerializationFailure = code == SerializationFailure };
            _open.Remove(call);
        }
    });

    private ActorCall? Find(object id) => Array.Find(Running, call => call.Call.Id == id);

    // After its first await, an operation of EF Core has no frame of the application on its stack.
    private void RememberStack() =>
        _stack = shared.WalksStacks && UserFrames.In(new StackTrace(fNeedFileInfo: true)) is [_, ..] frames ? frames : _stack;

    private ActorCall Add(DatabaseCall call)
    {
        // No event ends a BEGIN or a COMMIT that is cancelled. It is over if it has thrown, and the request continues outside it.
        _open.RemoveAll(one =>
            one is { Call.Id: DbContext, HasThrown: true, IsWaiting: false } && _enclosing.Value?.Contains(one) != true);
        bool isFirstOfTransaction = call.TransactionId is { } transaction && _transactions.TryAdd(transaction, null);
        ObservedCall observed = call.Describe(beginsTransaction: isFirstOfTransaction && !_hasSentBegin);
        _hasSentBegin = call is { Id: DbContext, Transaction: null };
        var pending = new ActorCall(
            call, observed with { Owner = owner, Faults = FaultsOf(call, observed), Stack = _stack, Handler = _stack.LastOrDefault() });
        _open.Add(pending);
        shared.NoteContext(call, this);
        NoteOrder(pending);

        // A server commits nothing of a transaction that has lost its connection or a deadlock, even if the application carries on.
        MachineFaultKind? abort = _hasEnded ? TransientError : call.TransactionId is null ? null : _transactions[call.TransactionId];
        if (abort is not null)
        {
            pending.Permit.SetResult(abort);
        }

        return pending;
    }

    private void NoteOrder(ActorCall call)
    {
        ActorCall[] unfinished = [.. _open.Where(static one => !one.IsExecuted)];
        bool isParallel = unfinished.Except([call, .. _enclosing.Value ?? []]).Any();
        _enclosing.Value = unfinished;
        shared.HasLateCall |= _hasEnded;
        shared.UnorderedCall ??= isParallel && !_hasEnded ? call : null;
        NoteUnawaitedWrite();
    }

    private void NoteUnawaitedWrite() =>
        shared.UnorderedCall ??= Response is null || _hasEnded ? null : _open.Find(static call => TableNames.WritesTable(call.Observed));

    // A quick call could end before a parallel task has begun its own, or before the handler has responded. So a call stays open until
    // the other tasks of its request have got as far as they can.
    private void AwaitOtherTasks()
    {
        OnThreadSwitch(begins: false);
        shared.WaitUntil(() => shared.UnorderedCall is not null || !IsWorking, OtherTasksMilliseconds);
        OnThreadSwitch(begins: true);
    }

    private MachineFaultKind[] FaultsOf(DatabaseCall call, ObservedCall observed)
    {
        // A transaction or a query of SQLite locks the whole database. Nothing can overtake it, and nothing can lock it out.
        if (observed.Protocol == CallProtocol.Sqlite)
        {
            return call.Transaction is DbTransaction || Running is not [] ? [] : [Hold, TransientError];
        }

        // Only a write can lose a deadlock. A lost response differs from a lost request only if the call commits.
        bool changes = observed.Statements.Any(static sql => sql.Facts.Changes);
        bool commits = call.Transaction is null ? observed.Writes : observed.Statements.Any(static sql => sql.Facts.Commits);
        return [Hold, RequestLost, .. commits ? new[] { AnswerLost } : [], .. changes ? new[] { TransientError } : []];
    }

    private DbException Fail(ActorCall call, MachineFaultKind fault)
    {
        DbException failure = call.Call.Dialect.CreateFailure(call.Call.Connection, fault);
        call.Observed = fault == TransientError ? call.Observed with { Answer = "error", IsError = true } : call.Observed;
        shared.Change(() =>
        {
            _open.Remove(call);
            _exceptions.Add(failure);
            if (call.Call.TransactionId is { } transaction && fault != AnswerLost)
            {
                _transactions[transaction] = fault;
            }
        });
        DbTransaction? aborted = fault == AnswerLost ? null : call.Call.Transaction as DbTransaction;
        call.Call.Dialect.ReleaseLocks(call.Call.Connection, aborted, losesSession: fault != TransientError);
        (call.Call.Transaction as System.Transactions.Transaction)?.Rollback(failure);
        return failure;
    }
}
