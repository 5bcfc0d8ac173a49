using System.Collections.Immutable;
using System.Text;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Options for a member that publishes to read replicas, checked by <see cref="Validate"/>.</summary>
public sealed record PublisherOptions
{
    /// <summary>The address that subscribers connect to (PUB). Port 9090 by convention.</summary>
    public required NetworkAddress PublishAddress { get; init; }

    /// <summary>The address for replicas' reports and requests (ROUTER). Port 9091 by convention.</summary>
    public required NetworkAddress ControlAddress { get; init; }

    /// <summary>The address for forwarded commands (PULL). Port 9092 by convention.</summary>
    public required NetworkAddress ForwardAddress { get; init; }

    /// <summary>
    /// Whether <see cref="ForwardAddress"/> is opened. Every peer that the message sockets accept can write there, with the rights of this
    /// member. Default true.
    /// </summary>
    public bool AcceptsForwardedWrites { get; init; } = true;

    /// <summary>How forwarded commands reach the leader: the members' addresses, the cluster's name and the limits.</summary>
    public required ClientOptions Cluster { get; init; }

    /// <summary>Subscribers in other data centres that this member connects to; each gets its own PUB.</summary>
    public ImmutableArray<NetworkAddress> DataCentres { get; init; } = [];

    /// <summary>How often this member publishes its position and assesses the replicas. Default 1 s.</summary>
    public TimeSpan BeatInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>When a replica counts as degraded or unhealthy.</summary>
    public HealthOptions Health { get; init; } = new();

    /// <summary>High-water mark of each socket, per peer. Default 1,000.</summary>
    public int HighWaterMark { get; init; } = 1000;

    /// <summary>Maximum number of applied entries queued for publishing; replicas get further ones by catch-up. Default 1,000.</summary>
    public int QueueMax { get; init; } = 1000;

    /// <summary>Maximum size of the entries in one catch-up response; one entry always fits. Default 512 KiB.</summary>
    public int CatchUpBytes { get; init; } = 512 * 1024;

    /// <summary>Size of one state chunk. Default 256 KiB.</summary>
    public int ChunkBytes { get; init; } = 256 * 1024;

    /// <summary>Maximum number of concurrent state transfers. Other replicas are refused and retry; there is no queue. Default 2.</summary>
    public int TransfersMax { get; init; } = 2;

    /// <summary>A state transfer is abandoned if its next chunk is not requested within this time. Default 10 s.</summary>
    public TimeSpan TransferIdleLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Maximum number of queued replica requests; more are refused. Default 64.</summary>
    public int RequestsMax { get; init; } = 64;

    /// <summary>Maximum number of forwarded commands in flight to the leader. Default 4.</summary>
    public int ForwardersMax { get; init; } = 4;

    /// <summary>Maximum number of queued forwarded commands; at the limit, no more are read from the socket. Default 256.</summary>
    public int ForwardsMax { get; init; } = 256;

    /// <summary>How long a stop waits for each of its parts. Default 5 s.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Maximum size of the entries that wait to be published, and of those kept during a state transfer.</summary>
    internal long BacklogBytesMax { get; init; } = PublishFeed.DefaultBytesMax;

    /// <summary>A larger entry is only announced, and replicas fetch it: the queue to a slow replica counts messages, not bytes.</summary>
    internal long PublishedEntryBytesMax { get; init; } = long.MaxValue;

    internal byte[] Topic => FanoutTopic.Of(Cluster.ClusterId);

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(Cluster is not null, "Cluster is missing");
        Cluster!.Validate();
        Health.Validate();
        Require(!DataCentres.IsDefault && DataCentres.Length <= 64, "DataCentres holds more than 64 addresses, or is not initialized");
        Require(BeatInterval >= TimeSpan.FromMilliseconds(10), "BeatInterval is below 10 ms");
        Require(HighWaterMark >= 1, "HighWaterMark is below 1");
        Require(QueueMax >= 1, "QueueMax is below 1");
        Require(CatchUpBytes >= 1, "CatchUpBytes is below 1");
        Require(ChunkBytes is >= 1 and <= 4 * 1024 * 1024, "ChunkBytes is not between 1 and 4 MiB");
        Require(TransfersMax >= 1, "TransfersMax is below 1");
        Require(TransferIdleLimit > TimeSpan.Zero, "TransferIdleLimit is not positive");
        Require(RequestsMax >= 1, "RequestsMax is below 1");
        Require(ForwardersMax >= 1, "ForwardersMax is below 1");
        Require(ForwardsMax >= 1, "ForwardsMax is below 1");
        Require(StopLimit > TimeSpan.Zero, "StopLimit is not positive");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"publisher options: {message}");
        }
    }
}
