using System.Collections.Immutable;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup;

/// <summary>Options for a restore, checked by <see cref="Validate"/>.</summary>
public sealed record RestoreOptions
{
    /// <summary>Name of the new cluster; must differ from that of the source cluster.</summary>
    public required string ClusterId { get; init; }

    /// <summary>The voters of the new cluster, each with its address.</summary>
    public required ImmutableSortedDictionary<NodeId, NetworkAddress> Members { get; init; }

    /// <summary>Priorities of <see cref="Members"/>; 0 for those that are not named.</summary>
    public ImmutableSortedDictionary<NodeId, byte> Priorities { get; init; } = ImmutableSortedDictionary<NodeId, byte>.Empty;

    /// <summary>The last entry to restore; null for the end of the backup.</summary>
    public ulong? Index { get; init; }

    /// <summary>Parent of the nodes' folders, which are named <c>node-ID</c>; empty for the disk's root.</summary>
    public string Folder { get; init; } = string.Empty;

    /// <summary>Name of the log's folder in a node's folder, as in its options.</summary>
    public string LogDirectory { get; init; } = "log";

    /// <summary>
    /// The state machine options that the nodes use; the tree's folder is relative to a node's folder. The session limit must equal that of
    /// the old cluster.
    /// </summary>
    public StateMachineOptions State { get; init; } = new();

    public string FolderOf(NodeId node) => DiskPath.Join(Folder, $"node-{node.Value}");

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(!string.IsNullOrEmpty(ClusterId), "ClusterId is empty");
        Require(
            Encoding.UTF8.GetByteCount(ClusterId) <= HandshakeRequest.ClusterIdBytesMax,
            $"ClusterId is longer than {HandshakeRequest.ClusterIdBytesMax} bytes");
        Require(
            Members.Count is >= 1 and <= Membership.VotersMax,
            $"Members names {Members.Count} voters; 1 to {Membership.VotersMax} are allowed");
        foreach ((NodeId node, NetworkAddress address) in Members)
        {
            Require(node.Value >= 1, $"member {node.Value}: nodes are numbered from 1");
            Require(!string.IsNullOrEmpty(address.Host), $"member {node.Value} has no host");
            Require(
                Encoding.UTF8.GetByteCount(address.ToString()) <= Membership.AddressBytesMax,
                $"the address of member {node.Value} is longer than {Membership.AddressBytesMax} bytes");
        }

        DiskPath.Check(Folder, allowRoot: true);
        DiskPath.Check(LogDirectory);
        State.Validate();
    }

    /// <summary>The first membership of the new cluster. Its origin is equal only for restores that give the same history.</summary>
    internal Membership MembershipAfter(LogPosition position, UInt128 digest)
    {
        Member[] voters =
            [.. Members.Select(member => new Member(member.Key, member.Value.ToString(), Priorities.GetValueOrDefault(member.Key)))];
        var restored = new FrameWriter();
        restored.WriteUInt64(position.Index);
        restored.WriteUInt64(position.Term);
        restored.WriteUInt64((ulong)digest);
        restored.WriteBytes(new Membership(voters, []).Encode());
        uint origin = Math.Max(1, FrameFormat.Checksum(restored.Written.Span));
        return new Membership(voters, [], new ClusterUid((ulong)origin << 32, IsOriginal: false));
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"restore options: {message}");
        }
    }
}
