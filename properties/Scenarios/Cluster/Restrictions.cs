using System.Collections.Immutable;

namespace SimGraph.Properties.Cluster;

/// <summary>
/// Every condition under which a plan, a workload or an operator leaves out a fault or an operation so that a check can pass. A defect in
/// such a state stays hidden, so each needs a reason. <c>simgraph run --verbose</c> counts the runs in which it has held something back.
/// A run calls <see cref="Exemption.AppliesIf"/>, and a planner <see cref="Plan.ClusterPlan.Under"/>.
/// </summary>
internal static class Restrictions
{
    public static Exemption TimedHandover { get; } = New(
        "timed-handover", "A handover must be faster than an election. No system can promise that under other faults or load.");

    public static Exemption WipedFounders { get; } = New(
        "wiped-founders", "If most of the first members have empty folders, and no other node reaches them, they look like a new cluster.");

    public static Exemption UnrecordedFolder { get; } = New(
        "unrecorded-folder", "The checkers know a lost or damaged disk by its record in the membership, so it must have one.");

    public static Exemption NeededFounder { get; } = New(
        "needed-founder", "While the others may need a founder to elect a leader, it may lose its disk, but must then start again.");

    /// <summary>The properties above, which are initialized before this one.</summary>
    public static ImmutableArray<Exemption> All { get; } =
        [.. typeof(Restrictions).GetProperties().Select(static property => property.GetValue(null)).OfType<Exemption>()];

    private static Exemption New(string name, string reason) => new(name, reason, "restriction");
}
