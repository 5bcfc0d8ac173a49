using System.Collections.Immutable;
using SimGraph.Properties.Cluster.Plan;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// The hard cases that get plans of their own in the scenario <c>cluster</c>. Each needs so many settings at once that independent draws
/// would hardly ever produce it. The other presets of this folder are scenarios with names of their own.
/// </summary>
internal static class ClusterPresets
{
    private const ulong OneIn = 3;

    /// <summary>Each function returns the preset's plan, given the ordinary plan of the seed and the source of named draws.</summary>
    public static ImmutableArray<Func<ClusterPlan, Func<string, int, int>, ClusterPlan>> All { get; } =
    [
        Handover.Draw, DivergentLogs.Draw, SlowLinks.Draw, FullDisks.Draw, LostChanges.Draw,
        LostFolders.OfFounder, LostFolders.OlderCopy, LostFolders.DeletedFiles,
    ];

    /// <summary>Every third seed has a preset. They take turns, so that even a search of a few dozen seeds has tried each.</summary>
    public static Func<ClusterPlan, Func<string, int, int>, ClusterPlan>? Of(ulong seed) =>
        seed % OneIn == OneIn - 1 ? All[(int)(seed / OneIn % (ulong)All.Length)] : null;
}
