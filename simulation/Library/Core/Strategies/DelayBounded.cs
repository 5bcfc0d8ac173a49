// Delay-bounded scheduling: Emmi, Qadeer, Rakamaric, "Delay-Bounded Scheduling", POPL 2011. It is based on a deterministic scheduler: a
// task runs until it waits, and then the next ready task in creation order runs, round-robin. A delay skips the task that would run. With d
// delays drawn over k steps, it explores schedules close to the deterministic one; with no delays it is the deterministic one.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>A deterministic scheduler with a few delays.</summary>
internal sealed class DelayBounded : ScheduleStrategy
{
    private readonly long[] _delays;
    private int _current;

    /// <param name="below">Answers all other choices.</param>
    /// <param name="delays">The number of delays.</param>
    /// <param name="stepsExpected">The number of steps over which the delays are drawn; 0 draws none.</param>
    public DelayBounded(IChoiceSource below, int delays, long stepsExpected)
        : base(below, "delay-bounded") => _delays = StepsDrawn.Draw(Draw, delays, stepsExpected);

    /// <summary>The zero-based steps at which the task that would run is skipped. A repeated step skips several tasks.</summary>
    public IReadOnlyList<long> Delays => _delays;

    /// <inheritdoc/>
    protected override int PickAt(long step, ReadyList ready)
    {
        int next = FirstFrom(_current, ready);
        foreach (long delay in _delays)
        {
            if (delay == step)
            {
                next = FirstFrom(ready.TaskAt(next) + 1, ready);
            }
        }

        _current = ready.TaskAt(next);
        return next;
    }

    /// <summary>Returns the oldest continuation of the first ready task at or after a task number, wrapping around.</summary>
    private static int FirstFrom(int task, ReadyList ready)
    {
        int least = 0;
        int after = -1;
        for (int i = 0; i < ready.Count; i++)
        {
            int other = ready.TaskAt(i);
            least = other < ready.TaskAt(least) ? i : least;
            if (other >= task && (after < 0 || other < ready.TaskAt(after)))
            {
                after = i;
            }
        }

        return after >= 0 ? after : least;
    }
}
