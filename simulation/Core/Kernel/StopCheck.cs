// A leak does not end its run. It would hide the checks that follow, and a known leak of a package would hide all of them.

using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>Applies the <see cref="StopRule"/> once: when a stop has returned, and again when the queued continuations have run.</summary>
/// <param name="process">The process, which is not strict.</param>
/// <param name="check">The name of the violation.</param>
/// <param name="messageOf">Puts leftovers into words.</param>
internal sealed class StopCheck(Incarnation process, string check, Func<IReadOnlyList<Leftover>, string> messageOf)
{
    private HashSet<Task>? _early;
    private Leftover[] _atReturn = [];
    private Violation[] _unawaited = [];

    /// <summary>The object that has been stopped; null for a whole program.</summary>
    public object? Component { get; init; }

    public Func<WaitingMethod, bool> JudgesMethod { get; init; } = static _ => true;

    public Func<LedgerEntry, bool> JudgesEntry { get; init; } = static entry => !StopRule.MayStay(entry);

    private StaticFields? Statics => process.Intercepted as StaticFields;

    /// <summary>Notes what is alive when the stop returns. Returns whether anything is.</summary>
    /// <param name="couldWait">Whether the stop could have awaited its work.</param>
    public bool Begin(bool couldWait)
    {
        _atReturn = Find();
        IEnumerable<Task> called = Statics?.Calls.Pending.Select(static call => call.Task) ?? [];
        _early = [.. process.AsyncMethods.Tasks().Where(static task => !task.IsCompleted), .. called];

        // A thread may have been preempted between its signal to the stop and its end. The runs without preemptions judge such work.
        if (couldWait && !process.Machine.AllowsCancelledLoops && !process.WasJustStalled)
        {
            // A connection or a file that closes a moment later may be held by the user's code only if some of that is left.
            bool isUserLeft = Array.Exists(_atReturn, static one => one.Kind == LeftoverKind.OfUser);
            _unawaited = ViolationsOf([.. _atReturn.Where(one => MustAwait(one, isUserLeft))], isCancelled: true);
        }

        return _atReturn.Length > 0;
    }

    /// <summary>Reports the leaks. Returns whether anything is still alive, even if it may stay.</summary>
    public bool Conclude()
    {
        Leftover[] left = Find();
        RunFindings findings = process.World.Findings;
        Violation[] leaks = ViolationsOf([.. left.Where(static one => one.IsLeak)], isCancelled: false);
        foreach (Violation violation in leaks.Concat(_unawaited.Where(one => !Array.Exists(left, stays => stays.Name == one.Leak))))
        {
            process.World.FailAtEnd(violation);
        }

        foreach (Leftover harmless in left.Where(one => !Array.Exists(left, other => other.IsLeak && other.Name == one.Name)))
        {
            findings.CountHarmless(
                harmless.Name, harmless.Kind == LeftoverKind.Dormant ? "nothing can resume it" : "belongs to the process");
        }

        foreach (Leftover ended in _atReturn.Where(one => one is { Kind: LeftoverKind.OfPackage or LeftoverKind.Dormant }
            && one.Subject is WaitingMethod { Task.IsCompleted: true } method && process.StopRule.MustAwait(method)))
        {
            findings.CountHarmless(ended.Name, "ends just after the stop");
        }

        return left.Length > 0;
    }

    // The timer of a timeout needs a step to unwind.
    private bool MustAwait(Leftover left, bool isUserLeft) => left switch
    {
        { Subject: LedgerEntry { Kind: LedgerKind.Timer } } => false,
        { Kind: LeftoverKind.OfUser, Subject: WaitingMethod method } => process.StopRule.MustAwait(method),
        _ => left.Kind == LeftoverKind.OfUser || (left.Kind == LeftoverKind.Resource && isUserLeft),
    };

    // Each has the message of all, with its own work first.
    private Violation[] ViolationsOf(Leftover[] leaks, bool isCancelled)
    {
        Leftover[] open = [.. leaks.Where(one => !process.World.Findings.Accepts(one.Name)).OrderBy(static one => one.Kind)];
        return
        [
            .. from first in open.DistinctBy(static one => one.Name)
               let message = messageOf([.. open.OrderBy(one => one.Name != first.Name)])
               select new Violation(ViolationClass.Leak, check, isCancelled ? $"{message}\n{StopRule.Advice}" : message)
               {
                   Machine = process.Machine.Name,
                   Detail = isCancelled ? StopRule.CancelledWork : null,
                   Leak = first.Name,
                   IsOfPackage = first.Kind == LeftoverKind.OfPackage,
               },
        ];
    }

    private Leftover[] Find()
    {
        IReadOnlyList<LedgerEntry> entries = process.Ledger.Snapshot();
        LedgerEntry[] judged = [.. entries.Where(JudgesEntry)];
        if (judged is [] && Statics?.Calls.Pending.Any() != true && !process.AsyncMethods.Waiting().Any(JudgesMethod))
        {
            return [];
        }

        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        IReadOnlyList<WaitingMethod> methods = process.AsyncMethods.Waiting(includesDotNet: true);
        IEnumerable<object?> timers = entries.Select(static entry => entry.Timer?.Source.State);
        var owners = new LeftoverOwners(methods, timers, Statics, Component, task => _early?.Contains(task) is false);
        return [.. methods.Where(JudgesMethod).Select(owners.Of).OfType<Leftover>(), .. judged.Select(entry => LeftoverOf(entry, owners))];
    }

    private static Leftover LeftoverOf(LedgerEntry entry, LeftoverOwners owners) => entry switch
    {
        { Timer.Source: var (timer, callback, state) } => owners.OfTimer(entry, timer, callback, state),
        { FindThread: { } find } when find() is var (code, parts) => owners.OfThread(entry, code, parts),
        { Kind: LedgerKind.Task } =>
            new($"task {ViolationSignature.WithoutNumbers(entry.Name.Split('/')[^1])}", LeftoverKind.OfUser, entry),
        _ => new(entry.StableName, LeftoverKind.Resource, entry),
    };
}
