using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Operator;

/// <summary>
/// Checks that no leader begins a change whose quorum needs voters that have been down ever since the operator asked for it. No leader can
/// foresee a later failure.
/// </summary>
internal sealed class KeptQuorum
{
    private readonly World _world;
    private readonly ClusterUnderTest _cluster;
    private readonly List<Request> _requests = [];

    public KeptQuorum(World world, ClusterUnderTest cluster)
    {
        (_world, _cluster) = (world, cluster);
        foreach (ClusterNode node in cluster.Nodes)
        {
            node.BeginsChange = (before, after) => Check(node, before, after);
        }
    }

    /// <summary>Watches a request that has just begun.</summary>
    public Task<T> WatchAsync<T>(NodeId subject, bool isForced, Task<T> answer)
    {
        _requests.Add(new Request(subject, isForced ? [] : [.. _cluster.Nodes.Select(static node => new Condition(node))]));
        return answer;
    }

    /// <summary>After a change has succeeded, only a deposed leader can still begin an earlier request.</summary>
    public void CloseRequests()
    {
        ulong term = _cluster.Nodes.Max(TermOf);
        _requests.ForEach(request => request.ClosedInTerm = Math.Min(request.ClosedInTerm, term));
    }

    private static ulong TermOf(ClusterNode node) => node.Replica?.Status.Term ?? 0;

    private void Check(ClusterNode leader, Membership before, Membership after)
    {
        Request[] causes = [.. _requests.Where(request =>
            TermOf(leader) < request.ClosedInTerm && before.IsVoter(request.Subject) != after.IsVoter(request.Subject))];
        Member[] down = [.. after.Voters.Where(voter => causes.All(request => request.Nodes.Any(node => node.IsStillDown(voter))))];
        if (causes.Length > 0 && after.Voters.Length - down.Length < Quorum.Size(after.Voters.Length))
        {
            _world.Fail(
                ViolationClass.Safety, "membership.quorum-lost",
                $"n{leader.Id} changed '{before}' to '{after}', although these voters have been down since before the request: "
                    + string.Join(", ", down.Select(static voter => $"n{voter.Id}")),
                "a change that would lose the quorum is refused, unless it is forced.");
        }
    }

    private sealed record Request(NodeId Subject, Condition[] Nodes)
    {
        public ulong ClosedInTerm { get; set; } = ulong.MaxValue;
    }

    /// <summary>The state of a node at the time of a request.</summary>
    private sealed class Condition(ClusterNode node)
    {
        private readonly int? _bootsWhileOff = node.Machine.IsOn ? null : node.Boots;
        private readonly ulong _lostFolder = node.LostFolder;

        public bool IsStillDown(Member voter) =>
            voter.Id == node.Id && (node.Boots == _bootsWhileOff || (_lostFolder != 0 && voter.Incarnation == _lostFolder));
    }
}
