using SimGraph.Properties.Cluster.Plan;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>A hard case that random faults seldom produce, or would hide by a later election or restart.</summary>
/// <param name="Name">The name of its draw, and of its counter.</param>
/// <param name="OneIn">One in this many seeds takes the preset, unless an earlier row of the table has taken the seed.</param>
/// <param name="Draw">Returns the preset's plan, given the ordinary plan of the seed, the profile, and the source of named draws.</param>
internal sealed record Preset(string Name, int OneIn, Func<ClusterPlan, string, Func<string, int, int>, ClusterPlan> Draw)
{
    /// <summary>Why the preset gets no optional workloads; null if it may get any.</summary>
    public Exemption? ExcludesWorkloads { get; init; }
}
