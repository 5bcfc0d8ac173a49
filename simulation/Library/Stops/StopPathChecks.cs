// Besides the checks of StopObligations, these find a missing await in any run that executes the line:
//
// - Some inner stops and closings take longer than all other work of the stop. If one is not awaited, its timer outlives the outer stop.
// - Before and after the stop too, some closings take a moment. If their task does other work meanwhile, it has not awaited them.

using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Stops;

/// <summary>Observes the stop paths of one machine.</summary>
internal sealed class StopPathChecks(StopLab lab, Machine machine) : StopObligations(machine)
{
    /// <summary>Longer than a user's pause between two calls, but short enough for a pending call to end soon after a stop.</summary>
    public static readonly TimeSpan SlowClosing = TimeSpan.FromMilliseconds(3);

    // A plan makes every inner stop slow, or one in four. The latter is needed because a later slow stop outlasts one that is not awaited.
    private static readonly ulong[] OneSlowStopIn = [1, 4, 4];
    private static readonly TimeSpan SlowStop = TimeSpan.FromMilliseconds(50);

    private readonly HashSet<object> _stopped = new(ReferenceEqualityComparer.Instance);
    private ulong _draws;

    public StopPhase Phase { get; set; }

    /// <summary>The time that slow inner stops have added. It does not count towards a bound.</summary>
    public TimeSpan AddedTime { get; private set; }

    public override Task ProlongAsync(object stopped)
    {
        if (!lab.Plan.HasSlowInnerStops || Phase == StopPhase.Stopped || lab.World.Scheduler.Current is not { } task)
        {
            return Task.CompletedTask;
        }

        // The users of the component must end soon after the stop, and a repeated stop must take no time.
        if (Phase == StopPhase.Stopping && !IsUser(task) && _stopped.Add(stopped) && DrawsSlow())
        {
            return DelayAsync(task, stopped, SlowStop);
        }

        return MustWaitFor(task, stopped) && DrawsSlow() ? DelayAsync(task, stopped, SlowClosing) : Task.CompletedTask;
    }

    private bool DrawsSlow() =>
        Seeds.Derive((ulong)lab.Plan.Seed, ++_draws) % OneSlowStopIn[lab.Plan.Seed % OneSlowStopIn.Length] == 0;

    private static bool IsUser(SimulatedTask task) => task.Path.StartsWith(StopLab.Operations, StringComparison.Ordinal);

    // Whether the task has no other work to do meanwhile. The main task has several callers of the stop, the task of a connection may read
    // and write concurrently, and a start may race several connections.
    private bool MustWaitFor(SimulatedTask task, object stopped) => stopped switch
    {
        _ when task.Path == StopLab.Main => Phase == StopPhase.Auditing,
        NetworkAddress => IsUser(task),
        TaskScope => IsUser(task) || task.Path.StartsWith(StopLab.Starter, StringComparison.Ordinal),
        _ => true,
    };

    private async Task DelayAsync(SimulatedTask task, object stopped, TimeSpan delay)
    {
        AddedTime += Phase == StopPhase.Stopping ? delay : TimeSpan.Zero;
        bool mustWait = MustWaitFor(task, stopped);
        uint resumed = task.ContinuationCount;
        await Machine.Process!.Clock.DelayAsync(delay, StopLab.Uncancelled);
        bool hasWaited = task.ContinuationCount == resumed + 1;
        object name = stopped is TaskScope scope ? scope.Path : stopped;
        lab.Require(hasWaited || !mustWait, "stop.not-awaited", $"task {task.Path} goes on while it closes {name}");
    }
}
