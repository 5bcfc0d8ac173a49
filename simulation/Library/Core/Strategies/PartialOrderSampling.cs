// POS: Yuan, Yang, Gu, "Partial Order Aware Concurrency Sampling", CAV 2018. Each event gets a random priority when it becomes ready. The
// highest runs, and then the priorities of the ready events that race with it are redrawn. Without the redraw this is their BasicPOS, the
// simulator's default.
//
// A continuation does not declare what it will access, so two continuations race if they belong to the same machine, whose tasks share
// memory. Different machines interact only through messages. With one machine every priority is redrawn at every step, so POS is a random
// walk; with several machines it is not.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>Partial-order sampling: a random priority for each continuation, redrawn when a racing continuation has run.</summary>
internal sealed class PartialOrderSampling(IChoiceSource below) : ScheduleStrategy(below, "pos")
{
    private const uint PriorityBound = 1u << 31;
    private readonly List<uint> _priorities = [];

    /// <inheritdoc/>
    protected override int PickAt(long step, ReadyList ready)
    {
        while (_priorities.Count < ready.Count)
        {
            _priorities.Add(Draw(PriorityBound));
        }

        int best = 0;
        for (int i = 1; i < ready.Count; i++)
        {
            best = _priorities[i] > _priorities[best] ? i : best;
        }

        int machine = ready.MachineAt(best);
        for (int i = 0; i < ready.Count; i++)
        {
            if (i != best && ready.MachineAt(i) == machine)
            {
                _priorities[i] = Draw(PriorityBound);
            }
        }

        _priorities.RemoveAt(best);
        return best;
    }
}
