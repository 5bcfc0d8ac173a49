// Checks whether another node's data folder is the one that the cluster knows. Consensus would not count a refused node anyway
// (ConsensusCore.Identities.cs); the refusal exists to give the operator a remedy. An empty folder also learns here that its cluster exists
// already (ConsensusCore.Founding.cs).
//
// Concurrency model: the event loop reports changes; connections query.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Probes;

namespace SimGraph.Replication.Folder;

/// <summary>Describes this node's data folder in handshakes, and checks those of its peers. Thread-safe.</summary>
internal sealed class FolderGuard(NodeId self, string clusterId, ulong incarnation, ClusterUid cluster)
{
    private readonly object _gate = new();

    [LongLived(RetentionReason.OnePerMachine)]
    private readonly SortedSet<NodeId> _existingMembers = [];

    private ClusterUid _cluster = cluster;
    private Membership _membership = Membership.Empty;
    private ulong _membershipIndex;
    private ulong _committedIndex;

    /// <summary>This node's claim for a handshake with another node.</summary>
    public FolderClaim Claim
    {
        get
        {
            lock (_gate)
            {
                bool isRecorded = _membership.Find(self)?.Incarnation == incarnation;
                bool predatesUid = _membershipIndex > 0 && !_membership.Cluster.IsKnown;
                ClusterUid claimed = predatesUid && !_cluster.IsKnown ? _membership.Cluster : _cluster;
                return new FolderClaim(claimed, incarnation, isRecorded ? _membershipIndex : 0, predatesUid);
            }
        }
    }

    /// <summary>While this node's log is empty: a node whose latest handshake has shown a folder of a cluster. Otherwise null.</summary>
    public NodeId? ExistingMember
    {
        get
        {
            lock (_gate)
            {
                return _membershipIndex == 0 && _existingMembers.Count > 0 ? _existingMembers.Min : null;
            }
        }
    }

    /// <summary>Records the folder of a peer, whether or not its connection is accepted.</summary>
    public void Meet(NodeId peer, FolderClaim claim)
    {
        lock (_gate)
        {
            if (!claim.BelongsToCluster)
            {
                _existingMembers.Remove(peer);
            }
            else if (_existingMembers.Count < Membership.VotersMax)
            {
                _existingMembers.Add(peer);
            }
        }
    }

    /// <summary>Records a new membership.</summary>
    public void Follow(Membership membership, ulong index, ulong commitIndex)
    {
        lock (_gate)
        {
            _membership = membership;
            _membershipIndex = index;
            _committedIndex = Math.Min(index, commitIndex);
        }
    }

    /// <summary>Records the cluster UID that a committed entry has established.</summary>
    public void Join(ClusterUid joined)
    {
        lock (_gate)
        {
            _cluster = joined;
        }
    }

    /// <summary>The reason to refuse a peer; null if its folder is the right one, as far as this node knows.</summary>
    public string? Refuse(NodeId peer, FolderClaim claim)
    {
        FolderClaim own = Claim;
        if (IsOfAnotherCluster(own, claim) || IsOfAnotherCluster(claim, own))
        {
            return $"the data folders of node {peer.Value} and node {self.Value} belong to different clusters of the name '{clusterId}': "
                + "start the one that is to join the other on an empty folder and keep its old one, or restore both in one command";
        }

        lock (_gate)
        {
            // A folder that a newer membership records may be the right one by now.
            // An uncommitted membership may be replaced, so its index proves nothing.
            return _membership.Find(peer) is { Incarnation: not 0 } member && member.Incarnation != claim.Incarnation
                && claim.RecordedAt <= _committedIndex
                ? $"the data folder of node {peer.Value} is not the one that the cluster knows: its disk was wiped, or another folder has "
                    + "replaced it; "
                    + $"to continue with this folder, run 'simgraph-server member replace --id {peer.Value}'"
                : null;
        }
    }

    // If a cluster has had its UID since its first entry, every log of that cluster contains the UID. The same holds for its origin.
    private static bool IsOfAnotherCluster(FolderClaim one, FolderClaim other)
    {
        bool lacksUid = other.PredatesUid && !other.Cluster.IsKnown;
        bool hasOtherOrigin = one.PredatesUid && !one.Cluster.IsKnown && one.Cluster != other.Cluster;
        return !one.Cluster.Matches(other.Cluster) || (lacksUid && (one.Cluster.IsOriginal || hasOtherOrigin));
    }
}
