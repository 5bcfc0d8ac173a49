using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus;
using static SimGraph.Properties.Consensus.ConsensusText;

namespace SimGraph.Tests.Cluster;

internal sealed partial class ConsensusScenario
{
    private void Receive(string text, bool staysInTransit)
    {
        (ConsensusMessage message, ulong incarnation) = _transit.First(sent => Show(sent.Message) == text);
        if (!staysInTransit)
        {
            _transit.Remove((message, incarnation));
        }

        _nodes[message.To.Value].Receive(message, incarnation);
    }

    private void Deliver(NodeId? to)
    {
        (ConsensusMessage Message, ulong Incarnation)[] due = [.. _transit.Where(sent => to is null || sent.Message.To == to)];
        _transit.RemoveAll(due.Contains);
        foreach ((ConsensusMessage message, ulong incarnation) in due)
        {
            if (!_nodes.TryGetValue(message.To.Value, out CoreNode? receiver) || IsRefused(message))
            {
                continue;
            }

            receiver.Receive(message, incarnation);
            if (message.Kind == MessageKind.InstallSnapshot)
            {
                _nodes[message.From.Value].Core?.ReportSnapshot(message.To, receiver.Core is not null);
            }
        }
    }

    // Models the connection handshake, which refuses a peer whose data folder differs from the one in the membership.
    private bool IsRefused(ConsensusMessage message) =>
        _nodes[message.From.Value].Core?.Membership.Find(message.To) is { Incarnation: not 0 } member
            && member.Incarnation != _options[message.To.Value].Incarnation;
}
