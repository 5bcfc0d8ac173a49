using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

internal sealed partial class CoreCluster
{
    private int _electionsSeen;

    // A leader that has just been elected, or has just begun a change of the membership.
    private CoreNode? _exposed;

    /// <summary>See <see cref="ConsensusPlan.ReactionPercent"/>.</summary>
    public int ReactionPercent { get; init; }

    /// <summary>See <see cref="ConsensusPlan.ShortAppendPercent"/>.</summary>
    public int ShortAppendPercent { get; init; }

    /// <summary>The moments after an election or a change are short, so independent draws rarely place an event in them.</summary>
    private void React()
    {
        AskNewLeader();
        CoreNode? leader = _exposed;
        _exposed = null;
        if (leader is null || !DrawReaction())
        {
            return;
        }

        if (_clocks is null)
        {
            _network.Isolate(leader);
            Usurp(_random.Next(_nodes.Length));
        }
        else
        {
            Depose(leader);
        }
    }

    /// <summary>Makes requests to a leader that has not sent anything yet.</summary>
    private void AskNewLeader()
    {
        if (_electionsSeen == _checker.Elections)
        {
            return;
        }

        _electionsSeen = _checker.Elections;
        _exposed = _checker.NewestLeader;
        while (_exposed is { Core.Role: ConsensusRole.Leader } leader && DrawReaction())
        {
            int target = _random.Next(_nodes.Length);
            switch (_random.Next(6))
            {
                case 0:
                    Propose(leader);
                    break;
                case 1:
                    Read(leader);
                    break;
                case 2:
                    Transfer(leader, _nodes[target]);
                    break;
                default:
                    ChangeMembership(leader, target);
                    break;
            }
        }
    }

    private bool DrawReaction() => ReactionPercent > 0 && _random.Next(100) < Math.Min(ReactionPercent, 90);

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
                AskNewLeader();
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
