using static SimGraph.Properties.Consensus.CoreStepKind;

namespace SimGraph.Properties.Consensus;

internal sealed partial class CoreSchedule
{
    private const int InFlightMax = 400;

    private readonly int _lossPercent;
    private readonly int _repeatPercent;
    private readonly int _reorderPercent;

    private PacketList InFlight => _cluster.Network.InFlight;

    private CoreStep? AnyOf(PacketList packets, CoreStepKind kind) =>
        packets.Count == 0 ? null : packets.StepFor(kind, _random.Next(packets.Count));

    private IEnumerable<CoreStep> DeliverSome()
    {
        for (int i = _random.Next(2 * _nodes.Length); i >= 0 && InFlight.Count > 0; i--)
        {
            CoreStep step = NextMessage();
            yield return step;
            if ((step.Kind == Lose || !_cluster.Network.Connects(step.Nodes.First, step.Peers.First)) && Draws(25))
            {
                yield return new CoreStep(Unreachable, step.Nodes, step.Peers);
            }
        }
    }

    private CoreStep NextMessage()
    {
        int index = Draws(_reorderPercent) ? _random.Next(InFlight.Count) : 0;
        bool shortens = Draws(_plan.ShortAppendPercent) && InFlight[index].Message.Entries.Count > 0;
        return InFlight.StepFor(shortens ? Shorten : Draws(_lossPercent) ? Lose : Draws(_repeatPercent) ? Duplicate : Deliver, index);
    }

    private IEnumerable<CoreStep> ShortenAppends()
    {
        for (int i = 0; i < InFlight.Count; i++)
        {
            while (InFlight[i].Message.Entries.Count > 0 && Draws(_plan.ShortAppendPercent))
            {
                yield return InFlight.StepFor(Shorten, i);
            }
        }
    }

    /// <summary>Redraws the cut links: none, random one-way cuts, a split into two groups, or a minority that includes a leader.</summary>
    private IEnumerable<CoreStep> Recut(CoreNode node)
    {
        Repace();
        NodeSet leader = NodeSet.Of(PreferLeader(node).Id);
        int shape = _random.Next(4);
        yield return shape switch
        {
            0 or 1 => new CoreStep(Heal),
            2 => new CoreStep(Partition, leader | HalfOfNodes()),
            _ => new CoreStep(Partition, _nodes.Length > 4 ? leader | NodeSet.Of(AnyNode().Id) : leader),
        };
        for (int i = 0; shape == 1 && i < _nodes.Length; i++)
        {
            yield return new CoreStep(Cut, NodeSet.Of(i), (HalfOfNodes() & HalfOfNodes()) - NodeSet.Of(i));
        }
    }

    private NodeSet HalfOfNodes() => new((uint)_random.Next(1 << _nodes.Length));
}
