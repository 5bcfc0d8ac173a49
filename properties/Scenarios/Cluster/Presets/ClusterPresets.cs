using System.Collections.Immutable;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// The presets that the scenario <c>cluster</c> draws. The other presets of this folder are scenarios with names and plans of their own.
/// </summary>
internal static class ClusterPresets
{
    public static ImmutableArray<Preset> All { get; } =
    [
        new("handover", 25, Starvations.Handover) { ExcludesWorkloads = Restrictions.TimedHandover },
        new("state-stalls", 20, Starvations.OfLeadersState),
        new("starve.pairs", 6, Starvations.WithSecondFaults),
        new("damage", 10, DamagedFiles.Draw),
        new("divergent-logs", 12, DivergentLogs.Draw),
        new("turnover", 12, Turnover.Draw),
        new("slow-links", 20, SlowLinks.Draw) { ExcludesWorkloads = Restrictions.NetworkCapacity },
        new("interrupted-snapshots", 12, InterruptedSnapshots.Draw),
        new("deposed-leaders", 12, DeposedLeaders.Draw),
        new("full-disks", 12, StorageUpkeep.OnFullDisks),
        new("slow-reads", 12, StorageUpkeep.WithSlowReads),
        new("lost-changes", 10, LostChanges.Draw),
    ];
}
