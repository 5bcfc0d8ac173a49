// Without leases, a node may tick at any time. With leases, all clocks advance together, each at its own rate, and a node counts a tick
// only when one is due. A node that a step leaves out is busy or paused, and ticks late.

using SimGraph.Cluster.Consensus;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Consensus;

internal sealed partial class CoreCluster
{
    public const int MomentsPerTick = 5;

    private readonly int[] _ticks;
    private NodeSet _due;

    private bool SetJitter(CoreStep step)
    {
        _jitters[step.Nodes.First].Percent = step.Number;
        return true;
    }

    private bool PassTicks(CoreStep step)
    {
        for (int tick = 0; tick <= step.Number; tick++)
        {
            RunTurns(tick == 0 ? 0 : step.Turns);
            for (int moment = HasLeases ? MomentsPerTick : 1; moment > 0; moment--)
            {
                PassMoment(step.Nodes);
            }
        }

        return true;
    }

    private bool PassMoment(NodeSet awake)
    {
        for (int i = 0; i < Nodes.Length; i++)
        {
            if (HasLeases)
            {
                double before = Nodes[i].Clock;
                Nodes[i].Clock += Nodes[i].ClockRate / MomentsPerTick;
                _due |= Math.Floor(Nodes[i].Clock) > Math.Floor(before) ? NodeSet.Of(i) : default;
            }

            if (awake.Has(i) && (!HasLeases || _due.Has(i)))
            {
                Tick(i);
            }
        }

        return true;
    }

    /// <summary>Other leaders do not tick, so they still believe that they lead.</summary>
    private bool TimeOut(int slot)
    {
        _trace?.Tell(Nodes[slot].Id, "hears nothing for an election timeout", HeadlineRank.Detail);
        Span<int> ends = stackalloc int[Nodes.Length];
        for (int i = 0; i < Nodes.Length; i++)
        {
            ends[i] = _ticks[i] + Nodes[i].Core switch
            {
                null => 0,
                { Role: ConsensusRole.Leader } => i == slot ? ElectionTimeoutTicks : 0,
                var core => i == slot ? core.QuietTicks + 1 : Math.Min(core.QuietTicks, ElectionTimeoutTicks),
            };
        }

        while (true)
        {
            NodeSet awake = default;
            for (int i = 0; i < Nodes.Length; i++)
            {
                awake |= _ticks[i] < ends[i] ? NodeSet.Of(i) : default;
            }

            if (awake.IsEmpty)
            {
                return true;
            }

            PassMoment(awake);
        }
    }

    private void Tick(int slot)
    {
        _due -= NodeSet.Of(slot);
        if (Nodes[slot] is { Core: { } core } node)
        {
            _ticks[slot]++;
            _trace?.Acting = node.Id;
            node.ShowClock();
            ShowEmptyFolders(slot);
            node.Office!.Tick(core);
            Checker.OnStep(node);
        }
    }
}
