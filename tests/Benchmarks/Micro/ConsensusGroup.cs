using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Probes;

namespace SimGraph.Benchmarks;

/// <summary>
/// Three members without disks and network: what one is to make durable is durable at once, and its messages arrive in order.
/// </summary>
internal sealed class ConsensusGroup
{
    private readonly ConsensusCore[] _members;
    private readonly Queue<ConsensusMessage> _messages = new();

    /// <summary>Elects the first member.</summary>
    public ConsensusGroup()
    {
        NodeId[] ids = [new(1), new(2), new(3)];
        var members = Membership.OfVoters(ids);
        _members =
        [
            .. ids.Select(id => new ConsensusCore(
                new ConsensusOptions { Self = id, Members = members }, new ConsensusState(), new Random(id.Value), new NoProbes())),
        ];
        while (Leader.Role != ConsensusRole.Leader)
        {
            Leader.Tick();
            Settle();
        }
    }

    public ConsensusCore Leader => _members[0];

    /// <summary>Goes on until no member has anything to do.</summary>
    public void Settle()
    {
        do
        {
            foreach (ConsensusCore member in _members)
            {
                CarryOut(member);
            }

            while (_messages.TryDequeue(out ConsensusMessage? message))
            {
                _members[message.To.Value - 1].Step(message);
            }
        }
        while (Array.Exists(_members, static member => member.HasReady));
    }

    /// <summary>Cuts all logs behind what every member has applied.</summary>
    public void Compact()
    {
        foreach (ConsensusCore member in _members)
        {
            member.CompactTo(member.Last);
        }
    }

    private void CarryOut(ConsensusCore member)
    {
        if (!member.HasReady)
        {
            return;
        }

        Ready ready = member.TakeReady();
        foreach (ConsensusMessage message in ready.Messages)
        {
            _messages.Enqueue(message);
        }

        member.Advance(ready);
    }
}
