using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Gives an outage every member that a bare quorum does not need, and says what Raft promises for the others.</summary>
internal sealed class HealthyMajority
{
    private readonly PlannedOutage? _outage;
    private readonly ClusterUnderTest _cluster;
    private readonly List<ClusterNode> _faulty = [];

    /// <param name="cluster">The cluster.</param>
    /// <param name="outage">Null if all members are healthy.</param>
    public HealthyMajority(ClusterUnderTest cluster, PlannedOutage? outage)
    {
        (_outage, _cluster) = (outage, cluster);
        if (outage is null)
        {
            return;
        }

        var target = new PlannedFault(default, MachineFaultKind.Crash, outage.First, outage.Ordinal, default, 0);
        int first = cluster.Resolve(target).Id.Value - 1;
        foreach (ClusterNode node in cluster.Nodes.Skip(first).Concat(cluster.Nodes.Take(first)).Intersect(cluster.Members))
        {
            _faulty.Add(node);
            if (!HasQuorum)
            {
                _faulty.Remove(node);
            }
        }
    }

    public IReadOnlyList<Machine> Faulty => [.. _faulty.Select(static node => node.Machine)];

    /// <summary>A late change of the membership may take the quorum away, and a slow leader gives followers no reason to vote.</summary>
    public bool MustProgress => HasQuorum && !(_outage is { MayKeepLeader: true } && Leader is { } leader && _faulty.Contains(leader));

    /// <summary>The members that must catch up. One with a new disk, reported damage or an unknown address needs the operator.</summary>
    public IEnumerable<ClusterNode> Members => _cluster.Members.Except(_faulty)
        .Where(static node => node is { LostFolder: 0, HasUnreportedMove: false, Damage.IsReported: false })
        .Where(node => !Exemptions.CutFromLeader.AppliesIf(IsCutFromWorkingLeader(node), _cluster.World));

    private bool HasQuorum => _cluster.HasMajority(node => !_faulty.Contains(node));

    private ClusterNode? Leader => _cluster.Leader is { Replica.Status.Role: ConsensusRole.Leader } leader ? leader : null;

    public string Describe(World world) => _outage is { Faults.Kinds.Count: > 0 } ? _outage.Faults.Describe(Faulty)
        : Health.Describe(world, [.. _cluster.Members.Select(static node => node.Machine)]);

    /// <summary>Only the leader sends entries, and it stays in office while it reaches a quorum.</summary>
    private bool IsCutFromWorkingLeader(ClusterNode node) => Leader is { } leader && !AreConnected(leader, node)
        && _cluster.Voters.Count(voter => AreConnected(leader, voter)) > _cluster.Voters.Count() / 2;

    private static bool AreConnected(ClusterNode first, ClusterNode second) => Health.AreConnected(first.Machine, second.Machine);
}
