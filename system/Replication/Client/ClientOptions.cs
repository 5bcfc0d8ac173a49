using System.Collections.Immutable;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Access;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Client;

/// <summary>Options for connecting to a cluster, checked by <see cref="Validate"/>.</summary>
public sealed record ClientOptions
{
    /// <summary>
    /// The members to contact; one live member is enough to find the leader. May be empty if there are <see cref="Seeds"/>.
    /// </summary>
    public required ImmutableArray<NetworkAddress> Addresses { get; init; }

    /// <summary>
    /// Discovery seeds to query for the members: at the start if there are no <see cref="Addresses"/>, and whenever no known member serves
    /// a request. Null disables discovery.
    /// </summary>
    public ISeedSource? Seeds { get; init; }

    /// <summary>Name of the cluster; nodes of other clusters refuse the connection.</summary>
    public string ClusterId { get; init; } = "simgraph";

    /// <summary>The token for a cluster that requires one; null to present none.</summary>
    public Credential? Credential { get; init; }

    /// <summary>Timeout for connecting. Default 2 s.</summary>
    public TimeSpan ConnectLimit { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Timeout for the handshake. Default 2 s.</summary>
    public TimeSpan HandshakeLimit { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long to wait for one node's response before trying another. Default 5 s.</summary>
    public TimeSpan RequestLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Total timeout of an operation, including the wait for its turn. Default 60 s.</summary>
    public TimeSpan OperationLimit { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Maximum age of a connection. Each one is replaced at a random age between three quarters of this and this. Keep it below the nodes'
    /// limit, so that no request uses a connection that a node is just closing. Default 30 min.
    /// </summary>
    public TimeSpan ConnectionAgeLimit { get; init; } = TimeSpan.FromMinutes(30);

    /// <summary>Idle time after which a connection is replaced. Keep it below the nodes' limit. Default 2 min.</summary>
    public TimeSpan ConnectionIdleLimit { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Delay after the first failed attempt; doubles up to <see cref="RetryDelayMax"/>, with jitter. Default 20 ms.</summary>
    public TimeSpan RetryDelayMin { get; init; } = TimeSpan.FromMilliseconds(20);

    /// <summary>Maximum delay between two attempts. Default 1 s.</summary>
    public TimeSpan RetryDelayMax { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Maximum concurrent operations of one client: one runs, the others wait, and more are refused. Default 1,024.</summary>
    public int OperationsMax { get; init; } = 1024;

    /// <summary>Largest accepted response. Default 4 MiB.</summary>
    public int FramePayloadMax { get; init; } = FrameFormat.DefaultPayloadMax;

    /// <summary>
    /// If set, receives the reason for the retry each time an operation backs off. The operation calls it synchronously, so it must return
    /// quickly.
    /// </summary>
    public IProgress<string>? Waiting { get; init; }

    /// <summary>For a client inside a member: the member's cluster, or the default value while that is not known.</summary>
    internal Func<ClusterUid>? OwnCluster { get; init; }

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(!Addresses.IsDefault, "Addresses is not initialized");
        Require(!Addresses.IsEmpty || Seeds is not null, "Addresses is empty and there are no Seeds: name at least one member");
        Require(!string.IsNullOrEmpty(ClusterId), "ClusterId is empty");
        Require(
            Encoding.UTF8.GetByteCount(ClusterId) <= HandshakeRequest.ClusterIdBytesMax,
            $"ClusterId is longer than {HandshakeRequest.ClusterIdBytesMax} bytes");
        Require(ConnectLimit > TimeSpan.Zero, "ConnectLimit is not positive");
        Require(HandshakeLimit > TimeSpan.Zero, "HandshakeLimit is not positive");
        Require(RequestLimit > TimeSpan.Zero, "RequestLimit is not positive");
        Require(OperationLimit > TimeSpan.Zero, "OperationLimit is not positive");
        Require(ConnectionAgeLimit > TimeSpan.Zero, "ConnectionAgeLimit is not positive");
        Require(ConnectionIdleLimit > TimeSpan.Zero, "ConnectionIdleLimit is not positive");
        Require(RetryDelayMin > TimeSpan.Zero, "RetryDelayMin is not positive");
        Require(RetryDelayMax >= RetryDelayMin, "RetryDelayMax is below RetryDelayMin");
        Require(OperationsMax >= 1, "OperationsMax is below 1");
        Require(FramePayloadMax >= 1024, "FramePayloadMax is below 1 KiB");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"client options: {message}");
        }
    }
}
