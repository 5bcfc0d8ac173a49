// "No task outlives Stop" has one meaning for the program of a machine and for the component of a StopTest:
//
// 1. What is still alive when the queued continuations have run continues its job. That is always a violation.
// 2. Work that the stop had to await, and that ends within those continuations, is a violation too, but a lesser one. It would hide the
//    first kind, so the run and its campaign go on, and report it only if they find nothing else. AllowsCancelledLoops accepts it.
// 3. Other cancelled work may end within those continuations, such as the loser of a Task.WhenAny. A timer that runs no code of the user,
//    a connection in a pool, and what a static constructor has started, may stay.
//
// A strict machine promises more: nothing at all is left at the very moment at which its stop returns.

using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>Decides what may remain of a process, or of a component in it, after its stop.</summary>
internal sealed class StopRule(Incarnation process)
{
    /// <summary>The shortest virtual time. It passes only when no continuation is queued.</summary>
    public static readonly TimeSpan Instant = TimeSpan.FromTicks(1);

    private const string CancelledWork = "cancelled work";

    private HashSet<Task>? _background;

    /// <summary>Whether a violation only concerns cancelled work that a stop has not awaited.</summary>
    public static bool IsOfCancelledWork(Violation violation) => violation is { Class: ViolationClass.Leak, Detail: CancelledWork };

    public static bool MayStay(LedgerEntry entry) => entry.Timer is { IsAbandoned: true } || entry.BelongsToProcess;

    /// <summary>Notes the methods that nothing awaits when the first stop begins, such as background loops.</summary>
    public void BeginStop() => _background ??= [.. process.AsyncMethods.Waiting().Where(IsUnawaited).Select(static method => method.Task)];

    public bool WasInBackground(WaitingMethod method) => _background!.Contains(method.Task);

    /// <summary>Whether the stop has to wait for the end of a method: it was in the background, or the stop has put it there.</summary>
    public bool MustAwait(WaitingMethod method) => WasInBackground(method) || IsUnawaited(method);

    /// <summary>Whether the stop has to wait for the end of a resource. The timer of a timeout needs a step to unwind.</summary>
    public static bool MustAwait(LedgerEntry entry) => entry.Kind != LedgerKind.Timer;

    /// <summary>Reports work that the stop had to await, and that has ended just after it.</summary>
    public void ReportCancelledWork(string name, string message)
    {
        if (!process.Machine.AllowsCancelledLoops)
        {
            const string Advice = "This work only ends, and needs no time for that. Await it in the stop, or accept it with the option "
                + $"{nameof(MachineOptions.AllowsCancelledLoops)}.";
            var violation = new Violation(ViolationClass.Leak, name, $"{message}\n{Advice}");
            process.World.FailAtEnd(violation with { Machine = process.Machine.Name, Detail = CancelledWork });
        }
    }

    // The methods of the platform may report their end through another task.
    private static bool IsUnawaited(WaitingMethod method) =>
        method.Method.Module != typeof(TaskScope).Module && !TaskInternals.IsAwaited(method.Task);
}
