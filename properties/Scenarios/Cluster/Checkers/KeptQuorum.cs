using SimGraph.Cluster.Consensus;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>
/// Checks that no leader begins a change whose quorum needs voters that have been down ever since the operator asked for it. No leader can
/// foresee a later failure.
/// </summary>
internal sealed class KeptQuorum
{
    private readonly World _world;
    private readonly ClusterUnderTest _cluster;
    private readonly List<Request> _open = [];

    public KeptQuorum(World world, ClusterUnderTest cluster)
    {
        (_world, _cluster) = (world, cluster);
        foreach (ClusterNode node in cluster.Nodes)
        {
            node.BeginsChange = (before, after) => Check(node, before, after);
        }
    }

    /// <summary>Watches a request that has just begun. If an attempt may have timed out, it can still reach a leader much later.</summary>
    public async Task<T> WatchAsync<T>(NodeId subject, bool isForced, Task<T> answer)
    {
        var request = new Request(
            subject, _world.Now, isForced ? [] : [.. _cluster.Nodes.Select(static node => new Condition(node))]);
        _open.Add(request);
        T result = await answer;
        if (_world.Now - request.SentAt < _cluster.Client.RequestLimit)
        {
            _open.Remove(request);
        }

        return result;
    }

    private void Check(ClusterNode leader, Membership before, Membership after)
    {
        Request[] causes = [.. _open.Where(request => before.IsVoter(request.Subject) != after.IsVoter(request.Subject))];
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

    private sealed record Request(NodeId Subject, TimeSpan SentAt, Condition[] Nodes);

    /// <summary>The state of a node at the time of a request.</summary>
    private sealed class Condition(ClusterNode node)
    {
        private readonly int? _bootsWhileOff = node.Machine.IsOn ? null : node.Boots;
        private readonly ulong _lostFolder = node.LostFolder;

        public bool IsStillDown(Member voter) =>
            voter.Id == node.Id && (node.Boots == _bootsWhileOff || (_lostFolder != 0 && voter.Incarnation == _lostFolder));
    }
}
