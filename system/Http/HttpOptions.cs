using System.Collections.Immutable;
using SimGraph.Query;
using SimGraph.Replication.Client;

namespace SimGraph.Http;

/// <summary>The limits of a node's HTTP service. <see cref="Validate"/> checks them.</summary>
public sealed record HttpOptions
{
    /// <summary>How to reach the cluster for reads and writes. Null for a read replica, which answers from its own state.</summary>
    public required ClientOptions? Cluster { get; init; }

    /// <summary>
    /// Host names that browsers may use for this node, in addition to IP addresses, names without a dot and local network names. Any other
    /// name could belong to a third-party site. Null disables the check, for example under TLS, where the certificate proves the name.
    /// </summary>
    public ImmutableArray<string>? HostNames { get; init; } = ImmutableArray<string>.Empty;

    /// <summary>
    /// Maximum concurrent requests; excess requests get a 503. Change streams are counted separately, with the same limit. Health checks
    /// are always served. Default 256.
    /// </summary>
    public int RequestsMax { get; init; } = 256;

    /// <summary>The timeout for one request; streams have none. Default 60 s.</summary>
    public TimeSpan RequestLimit { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>How often a change stream confirms that its node is current, and sends a heartbeat if it is idle. Default 5 s.</summary>
    public TimeSpan BeatInterval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a client may stall reading a response before it is disconnected. Default 30 s.</summary>
    public TimeSpan WriteLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long sending an error response may take before the client is disconnected. Default 2 s.</summary>
    public TimeSpan ExplainLimit { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long shutdown lets requests run before cancelling them. Requests still waiting for their body end at once. Default 10 s.
    /// </summary>
    public TimeSpan DrainLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long shutdown waits for cancelled requests to end. Default 10 s.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Maximum size of a request body. Default 8 MiB, because a command can be 1 MiB and JSON is verbose.</summary>
    public int BodyBytesMax { get; init; } = 8 * 1024 * 1024;

    /// <summary>
    /// The number of cluster clients, each with its own session. This bounds the concurrent requests to the cluster. Default 32.
    /// </summary>
    public int ClientsMax { get; init; } = 32;

    /// <summary>Maximum concurrent imports; excess imports get a 503. Default 2.</summary>
    public int ImportsMax { get; init; } = 2;

    /// <summary>Disk space for the body of one import, compressed and decompressed together. Default 2 GiB.</summary>
    public long ImportBytesMax { get; init; } = 2L << 30;

    /// <summary>Memory for the node ids of one import. Default 512 MiB, enough for five million short ids.</summary>
    public long ImportIdBytesMax { get; init; } = 512L << 20;

    /// <summary>Elements per import command. Part of an import's identity, so all members need the same value. Default 1024.</summary>
    public int ImportBatchSize { get; init; } = 1024;

    /// <summary>
    /// For simulations, whose graphs are too small to need steps: with <c>acknowledgement=quorum</c>, every index is built in steps of
    /// this many elements. Null by default, so only an index that is too large for one command is.
    /// </summary>
    public int? ForcedStepSize { get; init; }

    /// <summary>
    /// Bytes of an export to buffer before sending. Configurable because simulated graphs would never fill a default chunk.
    /// </summary>
    internal int ExportChunkBytes { get; init; } = 32 * 1024;

    /// <summary>
    /// Memory for all requests together: bodies, queries, imports and responses. Beyond it they get a 503. Change streams have a quarter of
    /// it in addition. Default 2 GiB.
    /// </summary>
    internal long MemoryBytesMax { get; init; } = 2L << 30;

    /// <summary>Concurrent reads of the local graph. At worst, each holds a block of 1 MiB for every table that it merges.</summary>
    internal int ReadsMax => (int)Math.Clamp(MemoryBytesMax / (32 << 20), 2, 1024);

    /// <summary>The worker pool for parallel queries.</summary>
    public WorkerPoolOptions Workers { get; init; } = new();

    /// <summary>The limits for queries over the node's own state.</summary>
    public QueryOptions Queries { get; init; } = new();

    /// <summary>Throws if an option is invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Cluster?.Validate();
        Workers.Validate();
        Queries.Validate();
        Require(RequestsMax >= 1, "RequestsMax is below 1");
        Require(RequestLimit > TimeSpan.Zero, "RequestLimit is not positive");
        Require(BeatInterval > TimeSpan.Zero, "BeatInterval is not positive");
        Require(WriteLimit > TimeSpan.Zero, "WriteLimit is not positive");
        Require(ExplainLimit > TimeSpan.Zero, "ExplainLimit is not positive");
        Require(DrainLimit > TimeSpan.Zero, "DrainLimit is not positive");
        Require(StopLimit > TimeSpan.Zero, "StopLimit is not positive");
        Require(BodyBytesMax >= 1, "BodyBytesMax is below 1");
        Require(ImportsMax >= 1, "ImportsMax is below 1");
        Require(ImportBytesMax >= 1, "ImportBytesMax is below 1");
        Require(ImportIdBytesMax >= 1, "ImportIdBytesMax is below 1");
        Require(ImportBatchSize is >= 1 and <= 1024, "ImportBatchSize is not from 1 to 1024");
        Require(ForcedStepSize is null or (>= 1 and <= 1024), "ForcedStepSize is not from 1 to 1024");
        Require(ClientsMax >= 1, "ClientsMax is below 1");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"HTTP options: {message}");
        }
    }
}
