// "No task outlives Stop" has one meaning for the program of a machine, the component of a StopTest and the function of a CoyoteTest:
//
// 1. Work of the user that is still alive when the queued continuations have run continues its job. That is always a violation. What the
//    user's code has called and not awaited is its work too, also inside .NET or a package.
// 2. Work of the user that the stop had to await, and that ends within those continuations, is a lesser violation. AllowsCancelledLoops
//    accepts it. Other cancelled work may end within those continuations, such as the loser of a Task.WhenAny.
// 3. Work of a package is a violation if it can still act after those continuations. The user cannot add an await to it, so it
//    may also end with an exception, as an accept does whose socket the stop has closed.
// 4. A timer that runs no code of the user or of a package may stay. So may what belongs to the process, which GrowthWatch finds.
// 5. A built program that a scenario stops is a real process, so only work that the user could have awaited counts. A StopTest of it
//    applies all rules.
//
// LeftoverOwners classifies the work, and StopCheck reports it. A strict machine promises more: nothing at all is left at the very moment
// at which its stop returns.

using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>Decides what may remain of a process, or of a component in it, after its stop.</summary>
internal sealed class StopPolicy(Incarnation process)
{
    /// <summary>The detail of a violation that only concerns cancelled work which a stop has not awaited.</summary>
    public const string CancelledWork = "cancelled work";

    public const string Advice = "This work only ends, and needs no time for that. Await it in the stop, or accept it with the option "
        + $"{nameof(MachineOptions.AllowsCancelledLoops)}.";

    private const int ProlongationsMax = 100;

    /// <summary>The shortest virtual time. It passes only when no continuation is queued.</summary>
    public static readonly TimeSpan Instant = TimeSpan.FromTicks(1);

    /// <summary>The names of the methods that stop an object, the most usual first.</summary>
    public static readonly string[] StopNames = ["StopAsync", "Stop", "ShutdownAsync", "Shutdown", "CloseAsync", "Close"];

    private HashSet<Task>? _background;
    private HashSet<Exception>? _earlierFailures;
    private int _prolongations;

    public static bool MayStay(LedgerEntry entry) =>
        entry.Timer is { IsAbandoned: true } || entry.BelongsToProcess || entry.IsIdle?.Invoke() is true;

    // The methods of the platform may report their end through another task.
    public static bool IsUnawaited(WaitingMethod method) =>
        method.Method.Module != typeof(TaskScope).Module && !TaskInternals.IsAwaited(method.Task);

    /// <summary>Notes the methods that nothing awaits when the first stop begins, such as background loops.</summary>
    public void BeginStop()
    {
        _background ??= [.. process.AsyncMethods.Waiting().Where(IsUnawaited).Select(static method => method.Task)];
        _earlierFailures ??=
            [.. process.AsyncMethods.Unobserved().Select(static one => one.Exception), .. process.World.Tasks?.Unobserved.Suspects ?? []];
    }

    /// <summary>Whether a stop or a disposal has reached the task that has failed, and which nothing has observed.</summary>
    public bool HasEnded(Exception exception) => !Incarnation.IsDefect(exception)
        && (exception is ObjectDisposedException || _earlierFailures?.Contains(exception) is false);

    /// <summary>
    /// Whether continuations are still queued when an <see cref="Instant"/> has passed, as after a step that takes time, such as a boot.
    /// That is true only a few times, because a loop that never waits would keep the check from ever coming.
    /// </summary>
    public bool TryProlong() => (process.World.Scheduler.HasReady || process.QueuedWork > 0) && ++_prolongations < ProlongationsMax;

    public bool WasInBackground(WaitingMethod method) => _background!.Contains(method.Task);

    /// <summary>Whether the stop has to wait for the end of a method: it was in the background, or the stop has put it there.</summary>
    public bool MustAwait(WaitingMethod method) => WasInBackground(method) || IsUnawaited(method);
}
