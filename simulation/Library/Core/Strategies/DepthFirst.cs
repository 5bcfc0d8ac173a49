// One run of a DepthFirstSearch. The turn belongs to the task that ran last, or else to the oldest continuation. The run follows that
// order, except at the preemptions that the search prescribes.
//
// A task loses its turn after 100 decisions in a row, so code that polls makes progress.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>Follows one schedule, and notes the alternatives that it passes.</summary>
/// <param name="below">Answers all other choices.</param>
/// <param name="preemptions">The preemptions of this schedule, in the order of their decisions.</param>
/// <param name="decisionsMax">The number of decisions whose alternatives are noted.</param>
internal sealed class DepthFirst(IChoiceSource below, Preemption[] preemptions, int decisionsMax) : ScheduleStrategy(below, "dfs")
{
    /// <summary>A task loses its turn after this many decisions in a row. Otherwise a loop that polls would never end.</summary>
    private const int TurnMax = 100;

    private readonly List<int> _widths = [];
    private int _preempted;
    private int _task = -1;
    private int _turnLength;

    /// <summary>The number of ready continuations at each decision, up to the limit.</summary>
    public IReadOnlyList<int> Widths => _widths;

    /// <summary>True if a decision lay beyond the limit, so that its alternatives are unknown.</summary>
    public bool HasSkippedDecisions => Decisions > decisionsMax;

    protected override int PickAt(long step, ReadyList ready)
    {
        int position = ready.Count == 1 ? 0 : Decide(ready);
        if (ready.TaskAt(position) != _task)
        {
            _task = ready.TaskAt(position);
            _turnLength = 0;
        }

        return position;
    }

    private int Decide(ReadyList ready)
    {
        if (Decisions < decisionsMax)
        {
            _widths.Add(ready.Count);
        }

        int position = PositionOfTurn(ready);
        _turnLength++;
        if (_preempted < preemptions.Length && preemptions[_preempted].Decision == Decisions)
        {
            return (position + preemptions[_preempted++].Offset) % ready.Count;
        }

        return position;
    }

    private int PositionOfTurn(ReadyList ready)
    {
        if (_turnLength >= TurnMax)
        {
            return 0;
        }

        for (int position = 0; position < ready.Count; position++)
        {
            if (ready.TaskAt(position) == _task)
            {
                return position;
            }
        }

        return 0;
    }
}
