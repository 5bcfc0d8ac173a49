// The InMemory provider enforces no unique index, so the model of EF Core says where a real database would have refused an overlap. An
// index that only a migration creates is not in the model, and is therefore unknown here.

using System.Reflection;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>
/// Observes the queries and saves of EF Core's InMemory provider. A save fails as a whole, as in a real database. A transaction is not
/// rolled back here, so the calls of a request get no faults after it has asked for one.
/// </summary>
internal sealed class MemoryStoreCalls(CallWatch watch)
{
    private const int StoresMax = 64;
    private const int Deleted = 2, Added = 4;

    private readonly List<int> _inTransaction = [];
    private string? _testWithTransaction;
    private (object? Type, int Calls, int Owner) _latestQuery;

    /// <summary>The stores that the process has used last.</summary>
    public List<object> Stores { get; } = [];

    public List<MemoryEntity> Entities { get; } = [];

    private string? Test => TestSession.Of(watch.Process) is { IsInTest: true } tests ? tests.Current!.Name : null;

    public void Begin()
    {
        // A direct request begins with its first call, and so after its transaction.
        _inTransaction.RemoveAll(static owner => owner != 0);
        _latestQuery = default;
    }

    /// <summary>Returns whether the call was logged. Throws the exception of its fault.</summary>
    public bool OnCall(ThreadCall call, object? subject)
    {
        int owner = watch.Owner.Value;
        if (call == ThreadCall.ExpectTransaction || subject is not object[] { Length: 2 } use)
        {
            if (owner == 0 && subject is not null)
            {
                _testWithTransaction = Test;
            }

            if (!_inTransaction.Contains(owner))
            {
                _inTransaction.Add(owner);
            }

            return false;
        }

        if (!Stores.Contains(use[0]))
        {
            if (Stores.Count >= StoresMax)
            {
                Stores.RemoveAt(0);
            }

            Stores.Add(use[0]);
            watch.OpeningDatabase?.Invoke();
        }

        // A subquery reads its table again for each row.
        object[] entries = MemoryEntity.List(use[1]);
        if (!watch.Origins.MayOwn || _latestQuery == (use[1], watch.Count, owner) || use[1] is System.Collections.ICollection { Count: 0 })
        {
            return false;
        }

        ObservedCall described =
            entries is [] ? Describe([$"SELECT FROM \"{EntityOf(use[1]).Name}\""], CallAction.Refuse) : DescribeSave(entries);
        bool isInTransaction = _inTransaction.Contains(owner) || (Test is not null && _testWithTransaction == Test);
        if (watch.Add(isInTransaction ? described with { Faults = [], LacksGuard = true } : described) is not { } running)
        {
            return false;
        }

        _latestQuery = entries is [] && running.Fault is null ? (use[1], watch.Count, owner) : default;
        watch.AddGap(running.Call.Owner, CallGaps.InMemory);
        Inject(running, entries);
        return true;
    }

    private static ObservedCall Describe(string[] statements, params CallAction[] actions) => Caller.Unsimulated(() =>
    {
        string text = string.Join("; ", statements.Distinct());
        MachineFaultKind[] faults = CallFault.With(CallPart.Request, actions);
        SqlStatement[] parts = Array.ConvertAll(statements, static one => new SqlStatement(one));
        return new ObservedCall(text, text) { Protocol = CallProtocol.InMemory, Server = "memory", Statements = parts, Faults = faults };
    });

    private static bool IsModified(object entry, object property) => ProgramObjects.Invoke(
        Caller.Unsimulated(() => entry.GetType().GetInterface(DataHooks.IsModified.Type)
            ?.GetMethod(DataHooks.IsModified.Name, [property.GetType()])),
        entry, [property]) is not false;

    private static Exception FailureOf(object[] entries)
    {
        var timeout = new TimeoutException("The database has not answered in time.");
        ConstructorInfo? ofSave = Caller.Unsimulated(() => entries.FirstOrDefault()?.GetType().Assembly
            .GetType(DataHooks.UpdateException.Type)?.GetConstructor([typeof(string), typeof(Exception)]));
        return ofSave?.Invoke(["The changes could not be saved.", timeout]) as Exception ?? timeout;
    }

    // Only a save is held. A query reads its tables one after the other, which a real database does at one moment.
    private ObservedCall DescribeSave(object[] entries)
    {
        List<string> statements = [];
        bool lacksGuard = false;
        foreach (object entry in entries)
        {
            MemoryEntity entity = EntityOf(ProgramObjects.Call(entry, DataHooks.EntryType.Name)!);
            int state = (int)ProgramObjects.Call(entry, DataHooks.EntryState.Name)!;
            statements.Add($"{state switch { Added => "INSERT INTO", Deleted => "DELETE FROM", _ => "UPDATE" }} \"{entity.Name}\"");
            lacksGuard |= state switch
            {
                Added => entity.UniqueColumns is not [],
                Deleted => true,
                _ => entity.HasVersion || entity.UniqueColumns.Any(column => IsModified(entry, column)),
            };
        }

        return Describe([.. statements], CallAction.Refuse, CallAction.Hold) with { Writes = true, LacksGuard = lacksGuard };
    }

    private void Inject(RunningCall running, object[] entries)
    {
        if (running.Fault is null)
        {
            return;
        }

        watch.Client.Report(running);
        if (running.ActionOn(CallPart.Request) == CallAction.Hold)
        {
            watch.AwaitRelease(running);
            return;
        }

        running.Call = running.Call with { Answer = "timeout", IsError = true };
        throw FailureOf(entries);
    }

    private MemoryEntity EntityOf(object type)
    {
        if (Entities.Find(known => known.Type == type) is not { } entity)
        {
            Entities.Add(entity = new MemoryEntity(type));
        }

        return entity;
    }
}
