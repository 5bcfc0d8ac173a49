using SimGraph.Cluster.Consensus;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Messages in flight between consensus cores. They can be delayed, lost, duplicated, reordered, or blocked by a cut link.
/// </summary>
internal sealed class CoreNetwork(Random random, CoreNode[] nodes, ProtocolChecker checker, CoreNetworkFaults faults, CoreTrace? trace)
{
    private const int InTransitMax = 400;

    private readonly List<Packet> _transit = [];
    private readonly List<Packet> _held = [];
    private readonly List<Packet> _stragglers = [];
    private readonly bool[,] _cut = new bool[nodes.Length, nodes.Length];

    /// <summary>See <see cref="ConsensusPlan.ShortAppendPercent"/>.</summary>
    public int ShortAppendPercent { get; set; }

    /// <summary>Sends up to this many of the messages in the node's Ready.</summary>
    public void Send(CoreNode node, int messagesMax)
    {
        Ready ready = node.Taken!;
        for (int i = 0; i < ready.Messages.Count && i < messagesMax; i++)
        {
            ConsensusMessage message = ready.Messages[i];
            if (message.Kind == MessageKind.InstallSnapshot)
            {
                message = node.WithSnapshot(message);
            }
            else if (ShortAppendPercent > 0 && message.Entries.Count > 0 && random.Next(100) < ShortAppendPercent)
            {
                message = Shorten(message);
            }

            trace?.Send(message);
            checker.OnSend(node, message);
            _transit.Add(new Packet(message, node.Folder));
        }

        while (_transit.Count > InTransitMax)
        {
            Lose(random.Next(_transit.Count));
        }
    }

    /// <summary>Delivers one message, if its link works and the faults allow it.</summary>
    public void DeliverOne()
    {
        if (_stragglers.Count > 0 && random.Next(32) == 0)
        {
            Deliver(_stragglers[random.Next(_stragglers.Count)]);
        }

        if (_transit.Count == 0)
        {
            return;
        }

        int index = random.NextDouble() < faults.Reorder ? random.Next(_transit.Count) : 0;
        Packet packet = _transit[index];
        bool isCut = _cut[packet.Message.From.Value - 1, packet.Message.To.Value - 1];
        if (isCut && faults.CutLinksHold && _held.Count < InTransitMax)
        {
            _held.Add(packet);
            _transit.RemoveAt(index);
            return;
        }

        if (random.NextDouble() < faults.Loss || isCut)
        {
            Lose(index);
            return;
        }

        if (random.NextDouble() >= faults.Repeat)
        {
            _transit.RemoveAt(index);
        }

        Deliver(packet);
    }

    /// <summary>Delivers the oldest message regardless of faults. Returns false if there is none.</summary>
    public bool DeliverNext()
    {
        if (_transit.Count == 0)
        {
            return false;
        }

        Packet packet = _transit[0];
        _transit.RemoveAt(0);
        Deliver(packet);
        return true;
    }

    /// <summary>Copies of the messages that are in flight from or to a node keep arriving, until the next call or the faults end.</summary>
    public void RepeatLater(CoreNode node)
    {
        _stragglers.Clear();
        _stragglers.AddRange(_transit.Where(packet => packet.Message.From == node.Id || packet.Message.To == node.Id));
    }

    /// <summary>Loses half of the messages in flight.</summary>
    public void LoseHalf()
    {
        for (int i = _transit.Count - 1; i >= 0; i--)
        {
            if (random.Next(2) == 0)
            {
                Lose(i);
            }
        }
    }

    /// <summary>Restores every link and delivers the messages that cut links have held.</summary>
    public void Heal()
    {
        if (trace is not null && _cut.Cast<bool>().Contains(true))
        {
            trace.Add(TraceKind.Partition, node: null, text: null);
        }

        Array.Clear(_cut);
        _held.ForEach(Deliver);
        _held.Clear();
    }

    /// <summary>Cuts all links of one node and heals all others.</summary>
    public void Isolate(CoreNode node)
    {
        Heal();
        trace?.Add(TraceKind.Fault, node.Id, "network.partition.isolation", (long)NetworkFault.Isolation);
        for (int i = 0; i < nodes.Length; i++)
        {
            _cut[node.Id.Value - 1, i] = true;
            _cut[i, node.Id.Value - 1] = true;
        }
    }

    /// <summary>Redraws the cut links: none, random one-way cuts, a split into two groups, or a minority that includes a leader.</summary>
    public void Recut(Func<CoreNode> drawLeader)
    {
        Heal();
        int kind = random.Next(4);
        if (kind == 0)
        {
            return;
        }

        bool[] camp = new bool[nodes.Length];
        for (int i = 0; i < camp.Length; i++)
        {
            camp[i] = kind == 2 && random.Next(2) == 0;
        }

        camp[drawLeader().Id.Value - 1] = true;
        if (kind == 3 && nodes.Length > 4)
        {
            camp[random.Next(nodes.Length)] = true;
        }

        for (int i = 0; i < camp.Length; i++)
        {
            for (int j = 0; j < camp.Length; j++)
            {
                _cut[i, j] = kind == 1 ? random.Next(4) == 0 : camp[i] != camp[j];
                if (_cut[i, j] && (kind == 1 ? i != j : camp[i]))
                {
                    trace?.Add(
                        TraceKind.Fault, nodes[i].Id, $"network.partition.{(kind == 1 ? "one" : "two")}-way to n{nodes[j].Id}",
                        (long)(kind == 1 ? NetworkFault.PartitionOneWay : NetworkFault.PartitionTwoWay));
                }
            }
        }
    }

    /// <summary>Raft lets a leader send any prefix of the entries, so a follower must not rely on how this leader batches them.</summary>
    private ConsensusMessage Shorten(ConsensusMessage append) => new()
    {
        Kind = append.Kind,
        From = append.From,
        To = append.To,
        Term = append.Term,
        Previous = append.Previous,
        Commit = append.Commit,
        Entries = [.. append.Entries.Take(random.Next(append.Entries.Count))],
        Folder = append.Folder,
        Cluster = append.Cluster,
    };

    private void Deliver(Packet packet)
    {
        ConsensusMessage message = packet.Message;
        CoreNode receiver = nodes[message.To.Value - 1];
        trace?.Deliver(message);
        receiver.Receive(message, packet.SenderFolder);
        if (message.Kind == MessageKind.InstallSnapshot)
        {
            nodes[message.From.Value - 1].Core?.ReportSnapshot(message.To, receiver.Core is not null);
        }

        if (receiver.Core is not null)
        {
            checker.OnStep(receiver);
        }
    }

    private void Lose(int index)
    {
        ConsensusMessage message = _transit[index].Message;
        _transit.RemoveAt(index);
        ConsensusCore? sender = nodes[message.From.Value - 1].Core;
        if (message.Kind == MessageKind.InstallSnapshot)
        {
            sender?.ReportSnapshot(message.To, delivered: false);
        }
        else if (random.Next(4) == 0)
        {
            sender?.ReportUnreachable(message.To);
        }
    }

    private readonly record struct Packet(ConsensusMessage Message, ulong SenderFolder);
}
