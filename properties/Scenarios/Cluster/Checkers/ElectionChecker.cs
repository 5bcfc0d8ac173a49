using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>
/// Checks that a term has at most one leader (Raft, section 5.2), that a node's term never decreases, and that a leader's term and vote
/// survive its restart.
/// </summary>
internal sealed class ElectionChecker(ICheckedWorld world, FollowedMemberships memberships)
{
    private readonly SortedDictionary<ulong, NodeId> _leaders = [];
    private readonly SortedDictionary<NodeId, ulong> _terms = [];
    private readonly SortedDictionary<NodeId, ulong> _ledTerms = [];
    private readonly SortedDictionary<NodeId, (ConsensusRole Role, ulong Term, NodeId? Leader)> _roles = [];

    /// <summary>The leader of the newest term that has one.</summary>
    public NodeId? NewestLeader => _leaders.Count == 0 ? null : _leaders[NewestTerm];

    /// <summary>The newest term that has a leader; 0 for none.</summary>
    public ulong NewestTerm { get; private set; }

    public bool HasLedSince(ulong term, NodeId node) => _leaders.Any(led => led.Key >= term && led.Value == node);

    /// <summary>Describes the role that a node has last reported.</summary>
    public string Describe(NodeId node) => !_roles.TryGetValue(node, out (ConsensusRole Role, ulong Term, NodeId? Leader) last) ? "starting"
        : RaftText.Of(last.Role, last.Term) + (last.Leader is { } leader && leader != node ? $", follows n{leader}" : string.Empty)
            + (last.Role == ConsensusRole.Leader && last.Term < NewestTerm
                ? $" (outdated: n{NewestLeader} has been elected in term {NewestTerm})" : string.Empty);

    public void Restarted(NodeId node, HardState hard)
    {
        _roles[node] = (ConsensusRole.Follower, hard.Term, null);
        if (_ledTerms.TryGetValue(node, out ulong led) && (hard.Term < led || (hard.Term == led && hard.Vote != node)))
        {
            world.Fail(
                ViolationClass.Safety,
                "election.vote-forgotten",
                $"n{node} voted for itself and led term {led}, but after its restart its disk holds {RaftText.Of(hard)}",
                "a node writes its term and its vote to disk before it sends a message that depends on them.");
        }

        _terms[node] = hard.Term;
    }

    /// <summary>Forgets the terms and votes of a node that has lost its disk.</summary>
    public void Forget(NodeId node)
    {
        _terms.Remove(node);
        _ledTerms.Remove(node);
    }

    public void RoleChanged(NodeId node, ConsensusRole role, ulong term, NodeId? leader)
    {
        _roles[node] = (role, term, leader);
        if (_terms.TryGetValue(node, out ulong before) && term < before)
        {
            world.Fail(ViolationClass.Safety, "election.term-went-back", $"n{node} went from term {before} to term {term}");
        }

        _terms[node] = term;
        if (role == ConsensusRole.Leader)
        {
            CheckEligible(node, term);
            _ledTerms[node] = Math.Max(term, _ledTerms.GetValueOrDefault(node));
            Elected(term, node);
        }

        if (leader is { } known && _leaders.TryGetValue(term, out NodeId first) && first != known)
        {
            world.Fail(
                ViolationClass.Safety,
                "election.two-leaders",
                $"n{node} follows n{known} in term {term}, whose leader is n{first}");
        }
    }

    /// <summary>A learner must never be elected.</summary>
    private void CheckEligible(NodeId node, ulong term)
    {
        if (!_leaders.ContainsKey(term) && memberships.Of(node)?.Membership is { } membership
            && membership.Learners.Any(learner => learner.Id == node))
        {
            world.Fail(
                ViolationClass.Safety, "election.learner-leads", $"n{node} leads term {term} as a learner of '{membership}'");
        }
    }

    private void Elected(ulong term, NodeId node)
    {
        if (_leaders.TryGetValue(term, out NodeId first))
        {
            if (first != node)
            {
                world.Fail(
                    ViolationClass.Safety, "election.two-leaders",
                    $"term {term} has two leaders: n{first} and n{node}",
                    "a leader needs the votes of a majority of the voters, and each voter votes once in a term, even if it restarts.");
            }

            return;
        }

        _leaders.Add(term, node);
        NewestTerm = Math.Max(NewestTerm, term);
        world.Count("cluster.elections");
    }
}
