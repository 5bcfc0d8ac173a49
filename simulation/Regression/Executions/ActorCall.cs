using SimGraph.Regression.Calls;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Regression.Executions;

/// <summary>A call of an <see cref="RequestActor"/>, from its arrival to its end.</summary>
internal sealed class ActorCall(DatabaseCall call, ObservedCall observed)
{
    public DatabaseCall Call => call;

    public ObservedCall Observed { get; set; } = observed;

    /// <summary>See <see cref="Databases.Dialect.SessionOf"/>.</summary>
    public object? Session { get; } = call.Dialect.SessionOf(call.Connection);

    /// <summary>Lets the call continue, with a failure or without.</summary>
    public TaskCompletionSource<MachineFaultKind?> Permit { get; } = new();

    public bool IsWaiting => !Permit.Task.IsCompleted;

    public bool IsExecuted { get; set; }

    /// <summary>Whether an exception was thrown within it. The provider or an interceptor may have caught that.</summary>
    public bool HasThrown { get; set; }

    /// <param name="count">Negative or null if it is unknown.</param>
    public void NoteChangedRows(int? count)
    {
        if (count >= 0 && !Observed.IsError && Observed.Statements.Any(static sql => sql.Facts.Changes))
        {
            Observed = Observed with { Answer = $"{count} changed", HasNoRows = count == 0 };
        }
    }
}
