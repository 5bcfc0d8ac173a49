using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Plans in which a node loses its folder or a part of it, and nothing else happens. Beside other faults, a restart usually comes before
/// the loss has an effect, or the faults end before the operator has built the cluster that it needs.
/// </summary>
internal static class LostFolders
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>
    /// A cluster starts as one node without configured peers, and grows to three. That node then loses its disk during a partition. The
    /// times leave room for the operator's connections to time out on nodes that are off or partitioned.
    /// </summary>
    public static ClusterPlan OfFounder(ClusterPlan drawn, Func<string, int, int> draw) => Quiet(drawn) with
    {
        Nodes = 1,
        Spares = 2,
        SafetyTime = Second * 26,
        Faults = [new(Second * 15, MachineFaultKind.CutOff, FaultTarget.Leader, Ordinal: 0, Second * 10, Amount: 0)],
        Operator = new()
        {
            Changes =
            [
                new(TimeSpan.Zero, ChangeKind.Grow, 0), new(TimeSpan.Zero, ChangeKind.Grow, 0),
                new(Second * 16, draw("lost-folders.keeps-address", 3) == 1 ? ChangeKind.ReplaceDisk : ChangeKind.MoveToNewDisk, 0),
            ],
        },
    };

    public static ClusterPlan OlderCopy(ClusterPlan drawn, Func<string, int, int> draw) => Damaged(drawn, draw, DamageKind.OlderCopy);

    public static ClusterPlan DeletedFiles(ClusterPlan drawn, Func<string, int, int> draw) => Damaged(drawn, draw, DamageKind.DeletedFiles);

    /// <summary>The victim is the first node, and the priorities make the second one the leader.</summary>
    private static ClusterPlan Damaged(ClusterPlan drawn, Func<string, int, int> draw, DamageKind kind) => Quiet(drawn) with
    {
        Priorities = 0b1100,
        Damage = [PlannedDamage.Draw(draw)[0] with { Pause = Second * 1.5, Kind = kind }],
    };

    private static ClusterPlan Quiet(ClusterPlan drawn) => new()
    {
        Clients = new() { Count = 2, ReadPercent = 0, ThinkTimeMax = Second / 4 },
        SafetyTime = Second * 6,
        ChancePoints = drawn.ChancePoints,
    };
}
