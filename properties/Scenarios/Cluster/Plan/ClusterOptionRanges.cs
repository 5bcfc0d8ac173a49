using System.Collections.Immutable;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>
/// The options of nodes and clients that need no support by the scenario. Timeouts range from a few round trips of a healthy network up to
/// the default, so most are shorter than the faults.
/// </summary>
internal static class ClusterOptionRanges
{
    public const string StopLimit = "Replica.StopLimit";
    public const string SnapshotBytesMax = "Replica.SnapshotBytesMax";

    private const string DialAddresses = "Replica.DialAddresses";
    private const int FrameHeadBytes = 64 * 1024;
    private const int WriteBytesMax = 2 * 1024 * 1024;

    private static readonly TimeSpan BackupStoreTime = TimeSpan.FromMilliseconds(500);

    public static OptionRanges<ReplicaOptions> Replica { get; } = new OptionRanges<ReplicaOptions>("Replica")
        .Milliseconds("ConnectLimit", 100, 5_000, static (options, time) => options with { ConnectLimit = time })
        .Milliseconds("HandshakeLimit", 100, 5_000, static (options, time) => options with { HandshakeLimit = time })
        .Milliseconds("WriteLimit", 200, 10_000, static (options, time) => options with { WriteLimit = time })
        .Milliseconds("ReconnectDelayMin", 5, 50, static (options, time) => options with { ReconnectDelayMin = time })
        .Milliseconds("ReconnectDelayMax", 100, 3_000, static (options, time) => options with { ReconnectDelayMax = time })
        .Milliseconds("SnapshotKeepLimit", 10, 5_000, static (options, time) => options with { SnapshotKeepLimit = time })
        .Milliseconds("StopLimit", 100, 5_000, static (options, time) => options with { StopLimit = time })
        .Milliseconds("DrainLimit", 1, 500, static (options, time) => options with { DrainLimit = time })
        .Number("InboxBytesMax", 1, 64 * 1024, static (options, bytes) => options with { InboxBytesMax = bytes })
        .Number("SnapshotBytesMax", 256, 1024 * 1024, static (options, bytes) => options with { SnapshotBytesMax = bytes })
        .Switch("FramePayloadMax", static options => options with
        {
            FramePayloadMax = Math.Max(options.SnapshotChunkBytes, (2 * options.RequestBytesMax) + options.AppendBytesMax) + FrameHeadBytes,
        })
        .Switch("ListenAddress", static options => options with { ListenAddress = options.AdvertisedAddress!.Value with { Host = "*" } })
        .Switch("DialAddresses", static options => options with { DialAddresses = options.Members.Remove(options.Self) });

    public static OptionRanges<LsmOptions> Tree { get; } = new OptionRanges<LsmOptions>("Tree")
        .Number("MemtableBytes", 2 * 1024, 64 * 1024, static (options, bytes) => options with { MemtableBytes = bytes })
        .Number("BatchBytesMax", 1024, 4 * 1024, static (options, bytes) => options with { BatchBytesMax = bytes })
        .Number("ImmutableMemtablesMax", 1, 4, static (options, count) => options with { ImmutableMemtablesMax = count })
        .Number("LevelZeroTables", 1, 4, static (options, count) =>
            options with { LevelZeroCompactionTables = count, LevelZeroStallTables = count + 1 })
        .Number("LevelOneBytes", 2 * 1024, 64 * 1024, static (options, bytes) => options with { LevelOneBytes = bytes })
        .Number("TablesOpenMax", 1, 8, static (options, count) => options with { TablesOpenMax = count })
        .Number("ManifestBytesMax", 1024, 16 * 1024, static (options, bytes) => options with { ManifestBytesMax = bytes })
        .Milliseconds("RetryDelay", 20, 1_000, static (options, time) => options with { RetryDelay = time })
        .Milliseconds("StallLimit", 200, 5_000, static (options, time) => options with { StallLimit = time })
        .Switch("Compress", static options => options with { Compress = true });

    public static OptionRanges<NodeDiscoveryOptions> Discovery { get; } = new OptionRanges<NodeDiscoveryOptions>("Discovery")
        .Milliseconds("AnnounceInterval", 1_000, 30_000, static (options, time) => options with { AnnounceInterval = time })
        .Milliseconds("LonelyAnnounceInterval", 200, 2_000, static (options, time) => options with { LonelyAnnounceInterval = time })
        .Milliseconds("ExpireAfter", 3_500, 20_000, static (options, time) => options with { Table = new() { ExpireAfter = time } })
        .Number("ConnectionsMax", 16, 64, static (options, count) => options with { ConnectionsMax = count })
        .Switch("Folder", static options => options with { Folder = "boots" })
        .Switch("SeedNames", static options => options with { Seeds = [], SeedNames = options.Seeds })
        .Switch("AdvertisedHost", static options =>
            options with { AdvertisedHost = options.ListenAddress.Host, ListenAddress = options.ListenAddress with { Host = "*" } });

    public static OptionRanges<ClientOptions> Client { get; } = new OptionRanges<ClientOptions>("Client")
        .Milliseconds("ConnectLimit", 100, 2_000, static (options, time) => options with { ConnectLimit = time })
        .Milliseconds("HandshakeLimit", 100, 2_000, static (options, time) => options with { HandshakeLimit = time })
        .Milliseconds("ConnectionIdleLimit", 20, 5_000, static (options, time) => options with { ConnectionIdleLimit = time })
        .Milliseconds("RetryDelayMin", 2, 100, static (options, time) => options with { RetryDelayMin = time })
        .Milliseconds("RetryDelayMax", 200, 3_000, static (options, time) => options with { RetryDelayMax = time })
        .Number("FramePayloadMax", 128 * 1024, 1024 * 1024, static (options, bytes) => options with { FramePayloadMax = bytes });

    public static ImmutableArray<PlannedOption> Draw(Func<string, int, int> draw) =>
        [.. Replica.Draw(draw), .. Tree.Draw(draw), .. Discovery.Draw(draw), .. Client.Draw(draw)];

    public static ReplicaOptions Apply(ReplicaOptions options, ClusterPlan plan, World world)
    {
        ReplicaOptions drawn = Replica.Apply(options, plan.Options);

        // The largest write must cross a healthy network in time.
        TimeSpan write = 2 * (plan.Network.LatencyBase + plan.Network.LatencyJitter) * (WriteBytesMax / plan.Network.WindowBytes);
        TimeSpan least = write < options.WriteLimit ? write : options.WriteLimit;

        // A member lets a silent backup go. A healthy one is silent while it receives and stores an answer.
        TimeSpan silence = plan.Backup is null ? TimeSpan.Zero : least + BackupStoreTime;
        bool dialsMovingNodes = plan.Sets(DialAddresses) && (plan.UsesSecondPort || plan.Finding is not null);
        return drawn with
        {
            WriteLimit = Restrictions.NetworkCapacity.AppliesIf(drawn.WriteLimit < least, world) ? least : drawn.WriteLimit,
            SnapshotKeepLimit = Restrictions.NetworkCapacity.AppliesIf(drawn.SnapshotKeepLimit < silence, world)
                ? silence : drawn.SnapshotKeepLimit,
            DialAddresses = Restrictions.KnownAddresses.AppliesIf(dialsMovingNodes, world) ? options.DialAddresses : drawn.DialAddresses,
            State = options.State with { Tree = Tree.Apply(options.State.Tree, plan.Options) },
            Discovery = options.Discovery is { } discovery ? Discovery.Apply(discovery, plan.Options) : null,
        };
    }
}
