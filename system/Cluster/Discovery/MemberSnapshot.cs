using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;

namespace SimGraph.Cluster.Discovery;

/// <summary>All members that an observer knows at one moment, the observer included. Immutable.</summary>
public sealed class MemberSnapshot
{
    private readonly ObservedMember[] _members;

    internal MemberSnapshot(NodeId self, TimeSpan at, ObservedMember[] members)
    {
        Self = self;
        At = at;
        _members = members;
    }

    /// <summary>The observer.</summary>
    public NodeId Self { get; }

    /// <summary>The time of the snapshot, on the observer's monotonic clock.</summary>
    public TimeSpan At { get; }

    /// <summary>All members, sorted by id.</summary>
    public IReadOnlyList<ObservedMember> All => _members;

    /// <summary>The healthy members, sorted by id.</summary>
    public IReadOnlyList<ObservedMember> Healthy => [.. _members.Where(static member => member.IsHealthy)];

    /// <summary>The healthy member that claims to lead in the newest term; null if there is none.</summary>
    public ObservedMember? Primary
    {
        get
        {
            ObservedMember? primary = null;
            foreach (ObservedMember member in _members)
            {
                if (member.IsHealthy && member.Record.Role == MemberRole.Primary
                    && (primary is null || member.Record.Term > primary.Record.Term))
                {
                    primary = member;
                }
            }

            return primary;
        }
    }

    /// <summary>The addresses of the healthy members: the primary first, then by id.</summary>
    public IReadOnlyList<NetworkAddress> Addresses
    {
        get
        {
            ObservedMember? primary = Primary;
            return [.. _members.Where(static member => member.IsHealthy)
                .OrderBy(member => member == primary ? 0 : 1)
                .ThenBy(static member => member.Node)
                .Select(static member => member.Record.Address)];
        }
    }

    /// <summary>True if more than half of all known members are healthy.</summary>
    public bool HasQuorum => Healthy.Count >= Quorum.Size(_members.Length);

    /// <summary>Null if the member is unknown.</summary>
    public ObservedMember? Find(NodeId node) => Array.Find(_members, member => member.Node == node);

    /// <summary>The members with a role, healthy or not, sorted by id.</summary>
    public IReadOnlyList<ObservedMember> ByRole(MemberRole role) => [.. _members.Where(member => member.Record.Role == role)];

    /// <summary>The members that responded within the given time before the snapshot, sorted by id.</summary>
    public IReadOnlyList<ObservedMember> SeenWithin(TimeSpan limit) =>
        [.. _members.Where(member => member.LastHeard is { } seen && At - seen <= limit)];

    public int Count(MemberState state) => _members.Count(member => member.State == state);

    /// <summary>True if a quorum of the given voters is healthy. An unknown voter counts as missing.</summary>
    public bool HasQuorumOf(IReadOnlyCollection<NodeId> voters)
    {
        ArgumentNullException.ThrowIfNull(voters);
        return _members.Count(member => member.IsHealthy && voters.Contains(member.Node)) >= Quorum.Size(voters.Count);
    }
}
