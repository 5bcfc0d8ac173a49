using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;

namespace SimGraph.Cluster.Discovery;

/// <summary>A node's description of itself. Only that node creates it; other nodes forward it unchanged.</summary>
public sealed record MemberRecord
{
    /// <summary>Longest host name in UTF-8 bytes.</summary>
    public const int HostBytesMax = 255;

    public required NodeId Node { get; init; }

    /// <summary>The address for peers and clients.</summary>
    public required NetworkAddress Address { get; init; }

    /// <summary>The address of the node's discovery service.</summary>
    public required NetworkAddress DiscoveryAddress { get; init; }

    /// <summary>
    /// The node's boot number, starting at 1, from a counter on its disk. Like the addresses, it is fixed for the lifetime of the process.
    /// </summary>
    public required ulong Epoch { get; init; }

    /// <summary>
    /// Counts the changes of role, term and priority within the epoch. Of two records of one epoch, the one with the higher revision is
    /// newer.
    /// </summary>
    public ulong Revision { get; init; }

    public MemberRole Role { get; init; } = MemberRole.Replica;

    /// <summary>The newest term that the node knows.</summary>
    public ulong Term { get; init; }

    /// <summary>The node's priority in elections.</summary>
    public int Priority { get; init; } = 1;

    /// <summary>True if both records have the same node, epoch and addresses.</summary>
    public bool IsSameProcess(MemberRecord other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Node == other.Node && Epoch == other.Epoch && Address == other.Address && DiscoveryAddress == other.DiscoveryAddress;
    }

    /// <summary>Throws if the record is invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid field.</exception>
    public void Validate()
    {
        Require(Node.Value >= 1, "nodes are numbered from 1");
        Require(Epoch >= 1, "epochs are numbered from 1");
        Require(Role is MemberRole.Replica or MemberRole.Candidate or MemberRole.Primary, "unknown role");
        Require(IsReachable(Address), "the address has no host, a host name that is too long, or no port");
        Require(IsReachable(DiscoveryAddress), "the discovery address has no host, a host name that is too long, or no port");
    }

    private static bool IsReachable(NetworkAddress address) =>
        !string.IsNullOrEmpty(address.Host) && Encoding.UTF8.GetByteCount(address.Host) <= HostBytesMax
            && address.Port is >= 1 and <= 65535;

    private void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"record of node {Node.Value}: {message}");
        }
    }
}
