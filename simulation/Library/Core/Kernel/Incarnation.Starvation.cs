// The scheduler runs all ready continuations before time advances, and a pause holds a whole process. Without starvation, a background
// task would never lag behind the rest of its process, as it does on a busy thread pool. A low priority cannot delay a task beyond the
// current instant, and a scripted delay for each background task would find only the defects that its author expects.
//
// A drawn fault selects from the tasks that are alive, so a new task is starved without a change of the scenario. Work that never awaits
// cannot lag. A stop ends the starvation, so no timeout of a stop has to allow for it. A check that bounds a delay during faults must
// treat a starved process like a paused one.
//
// A starvation ends early when the scenario heals its faults or the process crashes, and 5 ms after the process is asked to stop. A task
// whose stop token is cancelled is never held back. The threads of unmodified programs get random stalls instead.

namespace SimGraph.Simulation.Kernel;

/// <content>Holds back some tasks of the process while the others run.</content>
public sealed partial class Incarnation
{
    /// <summary>Long enough for a stop to overtake the starved task, and much shorter than any timeout of a stop.</summary>
    private static readonly TimeSpan StarvationDuringStop = TimeSpan.FromMilliseconds(5);

    private readonly List<Starvation> _starvations = [];

    /// <summary>Whether a graceful stop has been requested. No further starvation begins then.</summary>
    internal bool IsStopping { get; private set; }

    /// <summary>Whether a starvation is in progress.</summary>
    internal bool IsStarving { get; private set; }

    /// <summary>
    /// Gives a task or scope no processor for a while, including tasks that start meanwhile. Other tasks and timers continue. A stop of the
    /// task or the process ends this early, and so does <see cref="World.HealAll"/>.
    /// </summary>
    /// <param name="task">One or more whole segments of a task's path, such as <c>wal</c> or <c>wal/flush</c>.</param>
    /// <param name="duration">How long it lasts, in virtual time.</param>
    public void Starve(string task, TimeSpan duration)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(task);
        Starve(StarvedWork.Named(task), duration);
    }

    internal void Starve(StarvedWork work, TimeSpan duration)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(duration, TimeSpan.Zero);
        if (IsAlive && !IsStopping)
        {
            duration = duration < World.Options.VirtualTimeMax ? duration : World.Options.VirtualTimeMax;
            Hold(work).EndWithin(duration);
        }
    }

    /// <summary>Holds back work until the caller ends the result. That counts as a fault only once it has a duration.</summary>
    internal Starvation Hold(StarvedWork work)
    {
        var starvation = new Starvation(this, work);
        _starvations.Add(starvation);
        IsStarving = true;
        return starvation;
    }

    internal bool TryHold(in ReadyItem item, bool followsRead)
    {
        foreach (Starvation starvation in _starvations)
        {
            if (starvation.TryHold(in item, followsRead))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Time that is added here extends the limit of each stop in progress, for a fault that begins during the stop.</summary>
    internal TimeSpan StopExtension { get; set; }

    /// <summary>Called when the process begins to stop. Returns the time after which none of its tasks is starved.</summary>
    internal TimeSpan EndStarvationForStop()
    {
        IsStopping = true;
        _starvations.ForEach(static starvation => starvation.EndWithin(StarvationDuringStop));
        return IsStarving ? StarvationDuringStop : TimeSpan.Zero;
    }

    internal void EndStarvation()
    {
        while (IsStarving)
        {
            _starvations[0].End();
        }
    }

    internal void Forget(Starvation starvation)
    {
        _starvations.Remove(starvation);
        IsStarving = _starvations.Count > 0;
    }
}
