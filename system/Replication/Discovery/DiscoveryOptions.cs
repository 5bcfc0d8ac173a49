using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Access;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Discovery;

/// <summary>Options for how a node announces itself and finds other members.</summary>
public sealed record DiscoveryOptions
{
    public required NodeId Self { get; init; }

    /// <summary>Nodes of other clusters are refused.</summary>
    public required string ClusterId { get; init; }

    /// <summary>The announced address for peers and clients.</summary>
    public required NetworkAddress Address { get; init; }

    /// <summary>The address that discovery listens on, with its own port; port 0 picks a free one.</summary>
    public required NetworkAddress ListenAddress { get; init; }

    /// <summary>The host name that other nodes use to reach the listener; defaults to that of <see cref="ListenAddress"/>.</summary>
    public string? AdvertisedHost { get; init; }

    /// <summary>Folder of the boot counter.</summary>
    public string Folder { get; init; } = "discovery";

    /// <summary>Failure detection.</summary>
    public MemberTableOptions Table { get; init; } = new();

    /// <summary>Time between two announcements to the seeds. Default 30 s.</summary>
    public TimeSpan AnnounceInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Time between two announcements while no other member is healthy. Default 2 s.</summary>
    public TimeSpan LonelyAnnounceInterval { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Timeout for connecting. Default 3 s.</summary>
    public TimeSpan DialLimit { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>Timeout for a request to a seed, and for sending an answer. Default 5 s.</summary>
    public TimeSpan ExchangeLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Silence after which an accepted connection is closed. Default 15 s.</summary>
    public TimeSpan IdleLimit { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Maximum number of accepted connections. Default 128.</summary>
    public int ConnectionsMax { get; init; } = 128;

    /// <summary>Maximum number of events queued for the observer. Default 1,024.</summary>
    public int EventsMax { get; init; } = 1024;

    /// <summary>How long a stop waits for a start or another stop, and then for the tasks. Default 10 s.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Timeout of a heartbeat, after which its connection is replaced.</summary>
    internal TimeSpan ProbeTimeout => Min(Table.HeartbeatInterval * 2, ExchangeLimit);

    /// <summary>What a process must prove to announce itself.</summary>
    internal MemberKey Key { get; init; } = MemberKey.None;

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(Self.Value >= 1, "Self: nodes are numbered from 1");
        Require(!string.IsNullOrEmpty(ClusterId), "ClusterId is empty");
        Require(
            Encoding.UTF8.GetByteCount(ClusterId) <= HandshakeRequest.ClusterIdBytesMax,
            $"ClusterId is longer than {HandshakeRequest.ClusterIdBytesMax} bytes");
        Require(IsHost(Address.Host) && Address.Port is >= 1 and <= 65535, "Address has no host or no port, or its host name is too long");
        Require(IsHost(AdvertisedHost ?? ListenAddress.Host), "ListenAddress has no host, or its name is too long");
        Require(AdvertisedHost is not null || ListenAddress.Host != "*", "AdvertisedHost is missing: peers cannot dial '*'");
        Require(ListenAddress.Port is >= 0 and <= 65535, "ListenAddress has no valid port");
        Require(!string.IsNullOrEmpty(Folder), "Folder is empty");
        Require(AnnounceInterval > TimeSpan.Zero, "AnnounceInterval is not positive");
        Require(LonelyAnnounceInterval > TimeSpan.Zero, "LonelyAnnounceInterval is not positive");
        Require(DialLimit > TimeSpan.Zero, "DialLimit is not positive");
        Require(ExchangeLimit > TimeSpan.Zero, "ExchangeLimit is not positive");
        Require(
            IdleLimit > Table.HeartbeatInterval,
            "IdleLimit is not above the heartbeat interval: every connection would be closed between two heartbeats");
        Require(ConnectionsMax >= 1, "ConnectionsMax is below 1");
        Require(EventsMax >= 1, "EventsMax is below 1");
        Require(StopLimit > TimeSpan.Zero, "StopLimit is not positive");
        Table.Validate();
    }

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    private static bool IsHost(string? host) =>
        !string.IsNullOrEmpty(host) && Encoding.UTF8.GetByteCount(host) <= MemberRecord.HostBytesMax;

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"discovery options: {message}");
        }
    }
}
