// The moments after an election or a change of the membership are short, so independent draws rarely place an event in them.

using SimGraph.Cluster.Consensus;
using static SimGraph.Properties.Consensus.CoreStepKind;

namespace SimGraph.Properties.Consensus;

internal sealed partial class CoreSchedule
{
    private int _electionsSeen;

    // A leader that has just been elected, or has just begun a change of the membership.
    private CoreNode? _exposed;

    private CoreNode? _handingOver;

    private bool HasNewLeader => _electionsSeen != _cluster.Checker.Elections;

    private bool HasReaction => HasNewLeader || _exposed is not null;

    private bool DrawsReaction() => Draws(Math.Min(_plan.ReactionPercent, 90));

    private IEnumerable<CoreStep> React()
    {
        foreach (CoreStep step in HasNewLeader ? AskNewLeader() : [])
        {
            yield return step;
        }

        (CoreNode? leader, _exposed) = (_exposed, null);
        if (leader is null || !DrawsReaction())
        {
            yield break;
        }

        IEnumerable<CoreStep> steps = _plan.IsCoarse ? [Step(Partition, leader), WithTurns(Step(CoreStepKind.Timeout, AnyNode()))]
            : _cluster.HasLeases ? Depose(leader) : Usurp(AnyNode()).Prepend(Step(Partition, leader));
        foreach (CoreStep step in steps)
        {
            yield return step;
        }
    }

    private CoreStep BeginHandover(CoreNode leader)
    {
        _handingOver = leader.Core is { Role: ConsensusRole.Leader, Membership.Voters.Length: > 1 } ? leader : _handingOver;
        return Step(Handover, leader);
    }

    /// <summary>Like a node whose state hangs, a leader that is still in office after its handover tries to resign.</summary>
    private CoreStep? EndHandover()
    {
        if (_handingOver is not { Core: not { IsHandingOver: true } } node)
        {
            return null;
        }

        _handingOver = null;
        return node.Core is { Role: ConsensusRole.Leader } ? Step(Resign, node) : null;
    }

    /// <summary>Makes requests to a leader that has not sent anything yet.</summary>
    private IEnumerable<CoreStep> AskNewLeader()
    {
        _electionsSeen = _cluster.Checker.Elections;
        _exposed = _cluster.Checker.NewestLeader;
        while (_exposed is { Core.Role: ConsensusRole.Leader } leader && DrawsReaction())
        {
            IEnumerable<CoreStep> request = _random.Next(6) switch
            {
                0 => [WriteOn(leader)],
                1 => [Step(Read, leader)],
                2 => [Step(CoreStepKind.Transfer, leader, AnyNode())],
                _ => ChangeMembership(leader, AnyNode()),
            };
            foreach (CoreStep step in request)
            {
                yield return step;
            }
        }
    }

    /// <summary>What a leader sends to one follower for a request arrives only after the leader has given up waiting.</summary>
    private IEnumerable<CoreStep> DelayRequest(CoreNode leader, CoreNode follower)
    {
        yield return (Draws(50) ? Step(CoreStepKind.Transfer, leader, follower) : WriteOn(leader)) with { Turns = 1 };
        int index = Enumerable.Range(0, InFlight.Count).LastOrDefault(i => InFlight[i].Message.To == follower.Id, -1);
        if (index < 0)
        {
            yield break;
        }

        CoreStep hold = InFlight.StepFor(Hold, index);
        yield return hold;
        yield return Step(Partition, follower);
        yield return new CoreStep(Tick, _cluster.All, Number: (ushort)_cluster.ElectionTimeoutTicks) { Turns = CoreStep.UntilQuiet };
        yield return Step(Partition, leader);
        yield return WithTurns(hold with { Kind = Release });
        yield return new CoreStep(LeaseRead);
    }

    /// <summary>Loses half of the messages in flight. Then one node campaigns while the old leader still believes that it leads.</summary>
    private IEnumerable<CoreStep> Usurp(CoreNode usurper)
    {
        for (int i = InFlight.Count - 1; i >= 0; i--)
        {
            if (Draws(50))
            {
                yield return InFlight.StepFor(Lose, i);
            }
        }

        if (usurper.Core is not { Role: ConsensusRole.Leader })
        {
            yield return Step(CoreStepKind.Timeout, usurper);
        }
    }

    /// <summary>Isolates a leader while everything else works, for about as long as the others need to elect one and to commit.</summary>
    private IEnumerable<CoreStep> Depose(CoreNode leader)
    {
        yield return Step(Partition, leader);
        Array.Fill(_speed, 4);
        for (int i = 0; i < 10 * _cluster.ElectionTimeoutTicks; i++)
        {
            yield return new CoreStep(Moment, _cluster.All);
            for (int j = 0; j < 2 * _nodes.Length; j++)
            {
                if (InFlight.Count > 0)
                {
                    yield return NextMessage();
                }

                foreach (CoreStep step in HasNewLeader ? AskNewLeader() : [])
                {
                    yield return step;
                }

                if (WorkSomewhere(_nodes[j % _nodes.Length]) is { } work)
                {
                    yield return work;
                }
                else if (InFlight.Count == 0)
                {
                    break;
                }
            }

            if (i % 10 == 0 && PreferLeader(leader) is var usurper && usurper != leader)
            {
                yield return WriteOn(usurper);
            }

            yield return new CoreStep(LeaseRead);
        }
    }
}
