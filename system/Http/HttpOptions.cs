using System.Collections.Immutable;
using SimGraph.Query;
using SimGraph.Replication.Client;

namespace SimGraph.Http;

/// <summary>Limits of a node's HTTP service. <see cref="Validate"/> says what is wrong with it.</summary>
public sealed record HttpOptions
{
    /// <summary>
    /// How the cluster is reached, which answers reads and takes writes. Null for a read replica, which answers from its own state.
    /// </summary>
    public required ClientOptions? Cluster { get; init; }

    /// <summary>
    /// Names of this node by which browsers may ask it, besides addresses, names without a dot and those of local networks; other names
    /// may belong to the site of any page. Null when the host need not be checked, as under TLS, where the certificate proves it.
    /// </summary>
    public ImmutableArray<string>? HostNames { get; init; } = ImmutableArray<string>.Empty;

    /// <summary>Requests that are answered at a time; more are told to come back. Health is always answered. 256.</summary>
    public int RequestsMax { get; init; } = 256;

    /// <summary>How long one request may take; streams end when they end. 60 s.</summary>
    public TimeSpan RequestLimit { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How often a client that follows the changes hears that there were none, which shows that the connection lives. 15 s.
    /// </summary>
    public TimeSpan BeatInterval { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>How long a client may read nothing of an answer that is on its way, before it is disconnected. 30 s.</summary>
    public TimeSpan WriteLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a client may take to be told why its request failed, before it is disconnected. 2 s.</summary>
    public TimeSpan ExplainLimit { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a stop lets requests go on before it cuts them off; those whose body has not arrived end at once. 10 s.</summary>
    public TimeSpan DrainLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a stop waits for the end of what it has cut off. 10 s.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Longest body of a request. 8 MiB: a command has up to 1 MiB, and JSON is wordy.</summary>
    public int BodyBytesMax { get; init; } = 8 * 1024 * 1024;

    /// <summary>
    /// Clients of the cluster, each with a session: as many requests are with the cluster at a time. 32.
    /// </summary>
    public int ClientsMax { get; init; } = 32;

    /// <summary>Imports at a time; more are told to come back. 2.</summary>
    public int ImportsMax { get; init; } = 2;

    /// <summary>Disk space for the body of one import, compressed and decompressed together. 2 GiB.</summary>
    public long ImportBytesMax { get; init; } = 2L << 30;

    /// <summary>Memory for the node ids of one import. 512 MiB, enough for five million short ones.</summary>
    public long ImportIdBytesMax { get; init; } = 512L << 20;

    /// <summary>Elements in one command of an import. Part of an import's identity, so all members need the same. 1024.</summary>
    public int ImportBatchSize { get; init; } = 1024;

    /// <summary>
    /// For simulations, whose graphs are too small to need steps: with <c>acknowledgement=quorum</c>, every node is deleted and every
    /// index is built in steps of this many elements. Null, so only what is too large for one command.
    /// </summary>
    public int? ForcedStepSize { get; init; }

    /// <summary>Bytes of an export that gather before they are sent. Simulated graphs would never fill the usual piece.</summary>
    internal int ExportPieceBytes { get; init; } = 32 * 1024;

    /// <summary>Workers of parallel queries.</summary>
    public WorkerPoolOptions Workers { get; init; } = new();

    /// <summary>Limits of queries over the node's own state.</summary>
    public QueryOptions Queries { get; init; } = new();

    /// <summary>Throws if the options make no sense.</summary>
    /// <exception cref="ArgumentException">What is wrong, and with which option.</exception>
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
