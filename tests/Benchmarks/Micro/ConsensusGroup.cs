using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Probes;

namespace SimGraph.Benchmarks;

/// <summary>Three members without disks or a network: writes are durable immediately, and messages arrive in order.</summary>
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

    /// <summary>Runs until no member has work left.</summary>
    public void Settle()
    {
        do
        {
            foreach (ConsensusCore member in _members)
            {
                ProcessReady(member);
            }

            while (_messages.TryDequeue(out ConsensusMessage? message))
            {
                _members[message.To.Value - 1].Step(message);
            }
        }
        while (Array.Exists(_members, static member => member.HasReady));
    }

    /// <summary>Compacts each member's log up to its last entry.</summary>
    public void Compact()
    {
        foreach (ConsensusCore member in _members)
        {
            member.CompactTo(member.Last);
        }
    }

    private void ProcessReady(ConsensusCore member)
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
