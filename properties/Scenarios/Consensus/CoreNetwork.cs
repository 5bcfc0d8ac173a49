using SimGraph.Cluster.Consensus;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using Packet = (SimGraph.Cluster.Consensus.ConsensusMessage Message, ulong SenderFolder);

namespace SimGraph.Properties.Consensus;

/// <summary>The links between consensus cores, and the messages in flight.</summary>
internal sealed class CoreNetwork(CoreNode[] nodes, ProtocolChecker checker, CoreTrace? trace)
{
    private const int BlockedMax = 400;
    private const int HeldMax = 32;

    private readonly List<Packet> _blocked = [];

    // The receivers that each sender cannot reach.
    private readonly NodeSet[] _cut = new NodeSet[nodes.Length];

    /// <summary>Whether a cut link keeps its messages until it is healed, as TCP does, instead of losing them.</summary>
    public bool CutLinksBlock { get; init; }

    public PacketList InFlight { get; } = new();

    public PacketList Held { get; } = new();

    public bool Connects(int one, int other) => !_cut[one].Has(other) && !_cut[other].Has(one);

    /// <summary>Sends the promises, or the other messages, among the first messages of the node's Ready.</summary>
    public void Send(CoreNode node, bool promises, int messagesMax = int.MaxValue)
    {
        Ready ready = node.Taken!;
        for (int i = 0; i < ready.Messages.Count && i < messagesMax; i++)
        {
            ConsensusMessage message = ready.Messages[i];
            if (message.IsPromise != promises)
            {
                continue;
            }

            if (message.Kind == MessageKind.InstallSnapshot)
            {
                message = node.WithSnapshot(message);
            }

            trace?.Send(message);
            checker.OnSend(node, message);
            InFlight.Add((message, node.Folder));
        }
    }

    /// <summary>Plays a step that names a message. Returns false if there is no such message.</summary>
    public bool Play(CoreStep step)
    {
        PacketList list = step.Kind == CoreStepKind.Release ? Held : InFlight;
        int index = list.IndexOf(step);
        if (index < 0)
        {
            return false;
        }

        Packet packet = list[index];
        switch (step.Kind)
        {
            case CoreStepKind.Deliver:
                list.Remove(index);
                Transmit(packet);
                return true;
            case CoreStepKind.Duplicate:
                trace?.Fault(step, HeadlineRank.Notable);
                Transmit(packet);
                return true;
            case CoreStepKind.Release:
                Deliver(packet, isLate: true);
                return true;
            case CoreStepKind.Lose or CoreStepKind.Hold:
                trace?.Fault(step, HeadlineRank.Notable);
                list.Remove(index);
                ReportSnapshot(packet.Message, delivered: false);
                if (step.Kind == CoreStepKind.Hold)
                {
                    Hold(packet);
                }

                return true;
            case CoreStepKind.Shorten when packet.Message.Entries.Count > 0:
                trace?.Fault(step);
                list[index] = (WithoutLastEntry(packet.Message), packet.SenderFolder);
                trace?.Send(list[index].Message);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Lets all messages in flight arrive in order, unless their link is cut.</summary>
    public void TransmitAll()
    {
        for (int i = 0; i < InFlight.Count; i++)
        {
            Transmit(InFlight[i]);
        }

        InFlight.Remove(0, InFlight.Count);
    }

    /// <summary>Holds back a copy of each message that is in flight from or to a node.</summary>
    public void HoldCopies(NodeId node)
    {
        for (int i = 0; i < InFlight.Count; i++)
        {
            if (InFlight[i].Message.From == node || InFlight[i].Message.To == node)
            {
                Hold(InFlight[i]);
            }
        }
    }

    /// <summary>Restores every link. Returns false if none was cut.</summary>
    public bool Heal()
    {
        if (Array.TrueForAll(_cut, static receivers => receivers.IsEmpty))
        {
            return false;
        }

        trace?.Add(TraceKind.Partition, node: null, text: null, headline: new Headline("all links work again", HeadlineRank.Notable));
        Connect(NodeSet.Below(nodes.Length));
        return true;
    }

    /// <summary>Restores the links among some nodes, and delivers the messages that those have blocked.</summary>
    public void Connect(NodeSet group)
    {
        for (int i = 0; i < _cut.Length; i++)
        {
            _cut[i] -= group.Has(i) ? group : default;
        }

        Packet[] blocked = [.. _blocked];
        _blocked.Clear();
        Array.ForEach(blocked, Transmit);
    }

    public void Cut(NodeSet senders, NodeSet receivers, bool isTwoWay, Headline? headline = null)
    {
        for (int i = 0; i < _cut.Length; i++)
        {
            _cut[i] |= (senders.Has(i) ? receivers : isTwoWay && receivers.Has(i) ? senders : default) - NodeSet.Of(i);
            foreach (int receiver in trace is not null && senders.Has(i) ? (receivers - NodeSet.Of(i)).Slots : [])
            {
                trace!.Add(
                    TraceKind.Fault, nodes[i].Id, $"network.partition.{(isTwoWay ? "two" : "one")}-way to n{receiver + 1}",
                    (long)(isTwoWay ? NetworkFault.PartitionTwoWay : NetworkFault.PartitionOneWay), headline);
                headline = null;
            }
        }
    }

    private static ConsensusMessage WithoutLastEntry(ConsensusMessage append) => new()
    {
        Kind = append.Kind,
        From = append.From,
        To = append.To,
        Term = append.Term,
        Previous = append.Previous,
        Commit = append.Commit,
        Entries = [.. append.Entries.SkipLast(1)],
        Folder = append.Folder,
        Cluster = append.Cluster,
    };

    private void Hold(Packet packet)
    {
        Held.Add(packet);
        Held.Remove(0, Math.Max(0, Held.Count - HeldMax));
    }

    private void Transmit(Packet packet)
    {
        if (!_cut[packet.Message.From.Value - 1].Has(packet.Message.To.Value - 1))
        {
            Deliver(packet, isLate: false);
        }
        else if (CutLinksBlock && _blocked.Count < BlockedMax)
        {
            _blocked.Add(packet);
        }
        else
        {
            ReportSnapshot(packet.Message, delivered: false);
        }
    }

    private void Deliver(Packet packet, bool isLate)
    {
        ConsensusMessage message = packet.Message;
        CoreNode receiver = nodes[message.To.Value - 1];
        ReportSnapshot(message, delivered: receiver.Core is not null);
        if (receiver.Core is not null)
        {
            trace?.Deliver(message, isLate);
            receiver.Receive(message, packet.SenderFolder);
            checker.OnStep(receiver);
            trace?.EndDelivery();
        }
    }

    private void ReportSnapshot(ConsensusMessage message, bool delivered)
    {
        if (message.Kind == MessageKind.InstallSnapshot)
        {
            nodes[message.From.Value - 1].Core?.ReportSnapshot(message.To, delivered);
        }
    }
}
