// Most faults are shorter than a safe timeout for progress, so a plain timeout never expires while they change. When a goal stalls although
// the system is healthy enough, this check therefore holds the faults until the goal makes progress.
//
// A short time without progress only begins such a hold, and only the long timeout fails the run. So the short time affects only cost and
// coverage. A hold starves the scope of the fault tasks, so none of them needs code for it. A combination of faults that ends before the
// short time is checked only at the end of the run.
//
// TigerBeetle's simulator instead heals a core of machines, and makes all other faults permanent. That checks one combination in each run,
// and only after a healing that often removes the cause.

using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Phases;

/// <summary>Checks the <see cref="ProgressGoal">goals</see> of a run during its faults.</summary>
/// <param name="world">The run's world.</param>
/// <param name="clock">A clock that no fault affects.</param>
/// <param name="timeout">How long a goal may stall while the faults are held.</param>
/// <param name="describe">Describes the faults and the system.</param>
internal sealed class ProgressCheck(World world, TimeProvider clock, TimeSpan timeout, Func<string> describe)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private readonly List<(ProgressGoal Goal, ProgressWatch Watch)> _goals = [];

    public void Add(ProgressGoal goal)
    {
        ArgumentNullException.ThrowIfNull(goal);
        ArgumentOutOfRangeException.ThrowIfNegative(goal.HoldAfter.Ticks, nameof(goal.HoldAfter));
        TimeSpan limit = goal.HoldAfter + (goal.Timeout ?? timeout);
        _goals.Add((goal, new ProgressWatch(world, goal.Check, limit, () => $"{goal.Problem}; {describe()}")));
    }

    /// <summary>Returns after the end of the faults, once no goal is stalled: healing would hide the cause of a stall.</summary>
    public async Task WatchAsync(Task end)
    {
        TimeSpan? endedAt = null;
        while (_goals.Count > 0 && (endedAt is null || world.Hold.IsActive))
        {
            await clock.DelayAsync(PollInterval, CancellationToken.None);
            endedAt ??= end.IsCompleted ? world.Now : null;
            bool isStalled = false;
            foreach ((ProgressGoal goal, ProgressWatch watch) in _goals)
            {
                watch.Observe(goal.IsPossible(), goal.Progress());
                isStalled |= watch.WaitingSince < (endedAt ?? world.Now - goal.HoldAfter);
            }

            world.Hold.Set(isStalled);
        }

        await end;
    }
}
