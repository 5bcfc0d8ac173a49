using System.Collections.Immutable;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Node;

/// <summary>
/// How a node announces itself, and finds members that are not at the address in the membership: a member that restarted elsewhere, or a
/// voter configured without an address. Discovery never decides membership or voting rights.
/// </summary>
public sealed record NodeDiscoveryOptions
{
    /// <summary>
    /// The address that discovery listens on, with its own port. Port 0 picks a free one, which is fine unless the node is a seed.
    /// </summary>
    public required NetworkAddress ListenAddress { get; init; }

    /// <summary>The host name that other nodes use to reach the listener; defaults to that of <see cref="ListenAddress"/>.</summary>
    public string? AdvertisedHost { get; init; }

    /// <summary>The discovery addresses of other nodes. May include this node, and may be empty for the very first node.</summary>
    public ImmutableArray<NetworkAddress> Seeds { get; init; } = [];

    /// <summary>DNS names of seeds, each with the discovery port of all its hosts.</summary>
    public ImmutableArray<NetworkAddress> SeedNames { get; init; } = [];

    /// <summary>Folder of the boot counter on the platform's disk. Losing it means losing the node's identity.</summary>
    public string Folder { get; init; } = "discovery";

    /// <summary>Failure detection and the member limit.</summary>
    public MemberTableOptions Table { get; init; } = new();

    /// <summary>Time between two announcements to the seeds. Default 30 s.</summary>
    public TimeSpan AnnounceInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Time between two announcements while no other member is healthy. Default 2 s.</summary>
    public TimeSpan LonelyAnnounceInterval { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Maximum number of accepted connections. Default 128.</summary>
    public int ConnectionsMax { get; init; } = 128;

    internal DiscoveryOptions Of(ReplicaOptions node) => new()
    {
        Self = node.Self,
        ClusterId = node.ClusterId,
        Address = node.Address,
        ListenAddress = ListenAddress,
        AdvertisedHost = AdvertisedHost,
        Folder = Folder,
        Table = Table,
        AnnounceInterval = AnnounceInterval,
        LonelyAnnounceInterval = LonelyAnnounceInterval,
        ConnectionsMax = ConnectionsMax,
        StopLimit = node.StopLimit,
        Key = node.Key,
    };

    internal ISeedSource Sources(IPlatform platform)
    {
        var seeds = new StaticSeedSource(Seeds);
        return SeedNames.IsEmpty ? seeds : new CombinedSeedSource(seeds, new DnsSeedSource(platform, SeedNames));
    }

    internal void Validate(ReplicaOptions node)
    {
        if (Seeds.IsDefault || SeedNames.IsDefault)
        {
            throw new ArgumentException("discovery options: Seeds or SeedNames is not initialized");
        }

        Of(node).Validate();
        _ = new StaticSeedSource(Seeds);
        _ = new StaticSeedSource(SeedNames);
    }
}
