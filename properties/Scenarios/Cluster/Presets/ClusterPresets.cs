using System.Collections.Immutable;
using SimGraph.Properties.Cluster.Plan;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// The hard cases that get plans of their own in the scenario <c>cluster</c>. Each needs so many settings at once that independent draws
/// would hardly ever produce it. The other presets of this folder are scenarios with names of their own.
/// </summary>
internal static class ClusterPresets
{
    /// <summary>Each preset gets one seed in this many.</summary>
    public const int OneIn = 24;

    /// <summary>Each function returns the preset's plan, given the ordinary plan of the seed and the source of named draws.</summary>
    public static ImmutableArray<Func<ClusterPlan, Func<string, int, int>, ClusterPlan>> All { get; } =
    [
        Handover.Draw, DivergentLogs.Draw, SlowLinks.Draw, FullDisks.Draw, LostChanges.Draw,
        LostFolders.OfFounder, LostFolders.OlderCopy, LostFolders.DeletedFiles,
    ];
}
