using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;

namespace SimGraph.Properties.Discovery;

/// <summary>The options of discovery. No timeout exceeds its default, so the time that a plan allows for recovery is sufficient.</summary>
internal static class DiscoveryOptionRanges
{
    public const string EventsMax = "Service.EventsMax";
    public const string FencesMax = "Table.FencesMax";

    public static OptionRanges<MemberTableOptions> Table { get; } = new OptionRanges<MemberTableOptions>("Table")
        .Milliseconds("HeartbeatInterval", 400, 1_000, static (options, time) => options with { HeartbeatInterval = time })
        .Number("DeadAfterMissed", 2, 6, static (options, count) => options with { DeadAfterMissed = count })
        .Number("SuspectAfterMissed", 1, 6, static (options, count) =>
            options with { SuspectAfterMissed = Math.Min(count, options.DeadAfterMissed) })

        // Seven nodes use at most 14 identities. A table that has dropped a fence may accept an older epoch.
        .Number("FencesMax", 14, 64, static (options, count) => options with { FencesMax = count });

    public static OptionRanges<DiscoveryOptions> Service { get; } = new OptionRanges<DiscoveryOptions>("Service")
        .Milliseconds("AnnounceInterval", 2_000, 30_000, static (options, time) => options with { AnnounceInterval = time })
        .Milliseconds("LonelyAnnounceInterval", 200, 2_000, static (options, time) => options with { LonelyAnnounceInterval = time })
        .Milliseconds("DialLimit", 150, 3_000, static (options, time) => options with { DialLimit = time })
        .Milliseconds("ExchangeLimit", 150, 5_000, static (options, time) => options with { ExchangeLimit = time })
        .Milliseconds("IdleLimit", 1_500, 15_000, static (options, time) => options with { IdleLimit = time })
        .Number("EventsMax", 1, 8, static (options, count) => options with { EventsMax = count });
}
