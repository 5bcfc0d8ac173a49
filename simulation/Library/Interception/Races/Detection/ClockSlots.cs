using SimGraph.Rules.Coverage;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>
/// Keeps vector clocks short although a run has millions of work items. An actor continues the slot of an ended one that it follows, which
/// loses nothing. At the limit it takes the slot that has been free longest, which can hide a race, but never invents one.
/// </summary>
internal sealed class ClockSlots(Action<CoverageGap> noteGap)
{
    private readonly List<(int Slot, int Time)> _free = [];
    private int _count;

    public void Assign(Actor actor)
    {
        int index = _free.Count - 1;
        while (index >= 0 && actor.Known[_free[index].Slot] < _free[index].Time)
        {
            index--;
        }

        if (index < 0 && (_free.Count == 0 || CheckLimits.UnorderedTasks.Allows(_count + 1, noteGap)))
        {
            actor.Slot = _count++;
            return;
        }

        index = Math.Max(index, 0);
        (actor.Slot, actor.Time) = _free[index];
        _free.RemoveAt(index);
    }

    public void Free(Actor actor)
    {
        if (actor.Slot != Actor.NoSlot)
        {
            _free.Add((actor.Slot, actor.Time));
        }
    }
}
