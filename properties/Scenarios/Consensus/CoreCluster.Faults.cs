using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

internal sealed partial class CoreCluster
{
    private void Crash(CoreNode node)
    {
        if (node.Stage == 1)
        {
            node.Persist(_random.Next(6));
        }
        else if (node.Stage == 2)
        {
            _network.Send(node, _random.Next(4));
        }

        _trace?.Crash(node);
        node.Crash();
    }

    /// <summary>
    /// Delivers nothing for an election timeout and loses half of the messages in flight. Then one node campaigns while the old leader
    /// still believes that it leads.
    /// </summary>
    private void Usurp(int usurper)
    {
        _network.LoseHalf();
        for (int tick = 0; tick < 2 * _options[usurper].ElectionTimeoutTicks; tick++)
        {
            for (int i = 0; i < _nodes.Length; i++)
            {
                bool waits = _nodes[i].Core is { Role: ConsensusRole.Follower };
                if (waits && (tick < _options[i].ElectionTimeoutTicks || i == usurper))
                {
                    Tick(i);
                }
            }
        }
    }

    /// <summary>
    /// Isolates a leader while everything else works, for about as long as the other nodes need to elect a new leader and commit an entry.
    /// </summary>
    private void Depose(CoreNode leader)
    {
        _network.Isolate(leader);
        Array.Fill(_speed, 4);
        for (int i = 0; i < 10 * _options[0].ElectionTimeoutTicks; i++)
        {
            PassTime();
            for (int j = 0; j < 2 * _nodes.Length; j++)
            {
                _network.DeliverOne();
                WorkSomewhere(j % _nodes.Length);
            }

            if (i % 10 == 0 && Array.Find(_nodes, node => node != leader && node.Core is { Role: ConsensusRole.Leader }) is { } usurper)
            {
                Propose(usurper);
            }

            LeaseReads();
        }
    }

    /// <summary>Lets the clocks of the nodes run at different speeds, or stand still.</summary>
    private void Repace()
    {
        for (int i = 0; i < _speed.Length; i++)
        {
            _speed[i] = (int)Pick(0, 1, 4, 4, 4);
        }
    }
}
