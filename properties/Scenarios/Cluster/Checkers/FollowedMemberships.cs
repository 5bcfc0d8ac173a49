using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>The membership that each node follows, committed or not. For a node that is off, it is the last one that it followed.</summary>
internal sealed class FollowedMemberships
{
    private readonly SortedDictionary<NodeId, Followed> _followed = [];

    public IEnumerable<Followed> All => _followed.Values;

    public void Follow(NodeId node, Membership membership, ulong index) => _followed[node] = new Followed(membership, index);

    public void Forget(NodeId node) => _followed.Remove(node);

    /// <summary>Returns null if the node has not reported a membership.</summary>
    public Followed? Of(NodeId node) => _followed.GetValueOrDefault(node);

    /// <param name="Membership">The members.</param>
    /// <param name="Index">The index of its log entry; 0 for the initial membership.</param>
    internal sealed record Followed(Membership Membership, ulong Index);
}
