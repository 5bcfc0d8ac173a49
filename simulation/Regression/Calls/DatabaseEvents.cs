using System.Data;
using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace SimGraph.Regression.Calls;

// EF Core raises its diagnostic events on the thread that makes the call, so an observer can hold a call by blocking, and fail it by
// throwing. Unlike an interceptor, that needs no change of the application's options.

/// <summary>Passes each call of EF Core to the request that makes it, and through the gate.</summary>
internal sealed class DatabaseEvents
{
    // Whether the driver is executing a command of EF Core.
    private readonly AsyncLocal<bool> _isSending = new();

    /// <summary>Receives each call that has passed the gate, and has no <see cref="Listener"/>.</summary>
    public event Action<DatabaseCall>? Admitted;

    /// <summary>Receives each write that has no <see cref="Listener"/>. It must not throw.</summary>
    public event Action<DriverWrite>? Written;

    /// <summary>The request of the current execution context; null for workers and other tests.</summary>
    public AsyncLocal<CallListener?> Listener { get; } = new(static change =>
    {
        change.PreviousValue?.OnThreadSwitch(begins: false);
        change.CurrentValue?.OnThreadSwitch(begins: true);
    });

    /// <summary>Null unless the current execution context is that of a hosted service, or of a copy of a request.</summary>
    public AsyncLocal<WorkerGuard?> Guard { get; } = new();

    public CallGate Gate { get; } = new();

    public static DatabaseEvents Subscribe()
    {
        var events = new DatabaseEvents();
        DiagnosticEvents.Subscribe("Microsoft.EntityFrameworkCore", IsWanted, (name, data) => events.OnEvent(ShortNameOf(name), data));
        SqliteCommits.Subscribe(events.OnDriverWrite);
        ServerCommands.Subscribe(events.WantsCommand, write => events.OnDriverWrite(write));
        return events;
    }

    private static ReadOnlySpan<char> ShortNameOf(string name) => name.AsSpan(name.LastIndexOf('.') + 1);

    private static bool IsWanted(string name) =>
        name.Contains(".Database.", StringComparison.Ordinal) || ShortNameOf(name) is "SaveChangesStarting" or "ContextDisposed";

    private static string BeginOf(IsolationLevel level) => level switch
    {
        IsolationLevel.Serializable => "BEGIN ISOLATION LEVEL SERIALIZABLE",
        IsolationLevel.RepeatableRead or IsolationLevel.Snapshot => "BEGIN ISOLATION LEVEL REPEATABLE READ",
        _ => "BEGIN",
    };

    private void OnEvent(ReadOnlySpan<char> name, object? data)
    {
        if (name is "CommandExecuting" or "CommandExecuted" or "CommandError" or "CommandCanceled")
        {
            _isSending.Value = name is "CommandExecuting";
        }

        switch (name)
        {
            case "CommandExecuting" when data is CommandEventData one:
                Send(new DatabaseCall(one.Command, one.Context, one.Connection, one.Command.CommandText, one.Command.Transaction));
                break;
            case "TransactionStarting" when data is TransactionStartingEventData { Context: { } context } one:
                Send(new DatabaseCall(context, context, context.Database.GetDbConnection(), BeginOf(one.IsolationLevel), null));
                break;
            case "TransactionCommitting" when data is TransactionEventData { Context: { } context } one:
                Send(new DatabaseCall(context, context, context.Database.GetDbConnection(), "COMMIT", one.Transaction));
                break;
            case "CommandExecuted" when data is CommandExecutedEventData { Result: DbDataReader reader } one:
                Listener.Value?.OnExecuted(one.Command, reader);
                break;
            case "CommandExecuted" when data is CommandExecutedEventData one:
                Listener.Value?.OnExecuted(one.Command, one.ExecuteMethod == DbCommandMethod.ExecuteNonQuery ? one.Result : null);
                End(one.Command, one.ExecuteMethod == DbCommandMethod.ExecuteNonQuery ? one.Result as int? : null);
                break;
            case "TransactionStarted" when data is DbContextEventData { Context: { } context }:
                Listener.Value?.OnExecuted(context, result: null);
                break;
            case "TransactionCommitted" when data is DbContextEventData { Context: { } context }:
                try
                {
                    Listener.Value?.OnExecuted(context, result: null);
                }
                finally
                {
                    End(context, changedRows: null);
                }

                break;
            case "DataReaderDisposing" when data is DataReaderDisposingEventData one:
                End(one.Command, one.RecordsAffected, one.ReadCount);
                break;
            case "CommandError" or "CommandCanceled" when data is CommandEventData one:
                End(one.Command, changedRows: null);
                break;
            case "TransactionRolledBack" or "TransactionDisposed" or "ContextDisposed" when data is DbContextEventData { Context: { } one }:
                End(one, changedRows: null);
                break;
            case "ConnectionOpening" or "ConnectionOpened" or "ConnectionError" or "ConnectionCanceled":
                Listener.Value?.OnConnecting(begins: name is "ConnectionOpening");
                break;
            case "SaveChangesStarting":
                Listener.Value?.OnSaving();
                break;
        }
    }

    private void Send(DatabaseCall call)
    {
        CallListener? listener = Listener.Value;
        if (listener?.OnSending(call) == true)
        {
            return;
        }

        Gate.Enter(call, listener);
        if (listener is null)
        {
            Admitted?.Invoke(call);
        }
        else
        {
            listener.OnAdmitted(call);
        }

        Guard.Value?.Check(call);
    }

    private bool WantsCommand() => !_isSending.Value && (Listener.Value is not null || Written is not null);

    /// <summary>Returns whether the write may happen.</summary>
    private bool OnDriverWrite(DriverWrite write)
    {
        if (Listener.Value is null)
        {
            Written?.Invoke(write);
        }

        return Listener.Value?.OnDriverWrite(write) != false && Guard.Value?.IsActive != true;
    }

    private void End(object id, int? changedRows, int readRows = 0)
    {
        Listener.Value?.OnEnded(id, changedRows, readRows);
        Gate.Leave(id);
    }
}
