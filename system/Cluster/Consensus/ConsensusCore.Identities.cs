// In Raft's safety proof, a server is a node id together with the data folder that holds its vote and its log. The membership records each
// member's folder by its incarnation. A wiped folder gets a new incarnation and is a different server: its responses do not count, and it
// neither campaigns nor votes for itself until the old server has been removed and the new one added.
//
// Its requests are handled like those of any non-member (4.1), because a membership that this node does not know yet may have added it.

using SimGraph.Storage.Log;

namespace SimGraph.Cluster.Consensus;

public sealed partial class ConsensusCore
{
    /// <summary>Whether the membership records another data folder for this node, which then neither votes nor campaigns.</summary>
    public bool HasOtherFolder => Membership.Find(_options.Self) is { } self && !IsOwnFolder(self);

    /// <summary>The sender's slot; -1 for a non-member, or for a member with a different data folder than the recorded one.</summary>
    private int SlotOfSender(NodeId from, ulong incarnation)
    {
        int slot = SlotOf(from);
        if (slot < 0)
        {
            return -1;
        }

        FollowerProgress sender = _progress[slot];
        if (sender.Incarnation != 0)
        {
            if (sender.Incarnation == incarnation)
            {
                return slot;
            }

            _probes.Reachable("raft.message-of-another-incarnation");
            return -1;
        }

        if (sender.SeenIncarnation != incarnation)
        {
            if (sender.SeenIncarnation != 0 && Role == ConsensusRole.Leader)
            {
                // Acknowledgements from the previous folder do not apply to this one.
                sender.Reset(Math.Max(1, _log.Last.Index), _now);
            }

            sender.SeenIncarnation = incarnation;
        }

        return slot;
    }

    /// <summary>
    /// A message that was delayed while its receiver lost its disk refers to entries that the receiver no longer has. Also, a cluster may
    /// be founded again while a member of the former one keeps its data. So a node whose cluster UID is committed ignores messages with
    /// another UID.
    /// </summary>
    private bool IsForThisNode(ConsensusMessage message)
    {
        bool isForThisFolder = message.Folder == 0 || _options.Incarnation == 0 || message.Folder == _options.Incarnation;
        if (!isForThisFolder)
        {
            _probes.Reachable("raft.message-for-another-folder");
        }

        // The state of a restored node has the UID of the cluster that was backed up, and the membership after it has none yet.
        int last = _memberships.FindLastIndex(static known => !known.Membership.Cluster.IsKnown);
        bool isOfThisCluster = _memberships[Math.Max(0, last)].Membership.Cluster.Matches(new ClusterUid(message.Cluster, false));
        return message.To == _options.Self && isForThisFolder && isOfThisCluster;
    }

    private ulong FolderOf(NodeId receiver) => SlotOf(receiver) is >= 0 and var slot ? _progress[slot].Incarnation : 0;

    /// <summary>
    /// The leader records the members' data folders, and the cluster UID if there is none, as soon as it knows them and may change the
    /// membership.
    /// </summary>
    private void RecordIdentities()
    {
        if (_transferTarget is not null || MembershipIndex > CommitIndex || CommitIndex < _termStartIndex || !LacksIdentities())
        {
            return;
        }

        _probes.Reachable("raft.identities-recorded");
        AppendOwn(LogEntryKind.Membership, WithKnownIdentities(isOriginal: false).Encode());
    }

    private bool LacksIdentities()
    {
        if (!Membership.Cluster.IsKnown && _options.NewClusterUid != 0)
        {
            return true;
        }

        foreach (FollowerProgress member in _progress)
        {
            if (member.Incarnation == 0 && IncarnationOf(member) != 0)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// A change may come before the tick that records the folders, so it records them itself. Otherwise the log could name a sole voter
    /// without its folder, and a replacement of that member would elect itself when it has caught up to that entry.
    /// </summary>
    private Membership WithKnownFolders(Membership changed) =>
        changed.WithIdentities(changed.Cluster, id => SlotOf(id) is >= 0 and var slot ? IncarnationOf(_progress[slot]) : 0);

    private Membership WithKnownIdentities(bool isOriginal)
    {
        ulong origin = Membership.Cluster.Value;
        ClusterUid drawn = _options.NewClusterUid == 0 ? Membership.Cluster
            : new ClusterUid(origin == 0 ? _options.NewClusterUid : origin | (uint)_options.NewClusterUid, isOriginal);
        return Membership.WithIdentities(drawn, id => IncarnationOf(_progress[SlotOf(id)]));
    }

    /// <summary>
    /// The incarnation to record for a member. The member must hold the current membership entry; otherwise a late message from a replaced
    /// folder could be mistaken for one from its successor.
    /// </summary>
    private ulong IncarnationOf(FollowerProgress member) =>
        member.Id == _options.Self ? _options.Incarnation : member.Match >= MembershipIndex ? member.SeenIncarnation : 0;

    /// <summary>
    /// True if the member's progress is known to describe its current data folder, or if incarnations are not tracked. Only such a member
    /// can be promoted to voter.
    /// </summary>
    private bool IsIdentified(FollowerProgress member) => member.Incarnation != 0 || !TracksFolders;

    private bool IsOwnFolder(Member self) => self.Incarnation == 0 || self.Incarnation == _options.Incarnation;
}
