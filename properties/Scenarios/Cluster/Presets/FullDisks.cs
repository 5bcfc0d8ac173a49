using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Plans whose disks are full when a table is written, for longer than a flush waits. Writes are rare, because a node ends if its log meets
/// a full disk, and a restart would hide stuck work. They continue for long enough to show that the state is flushed again.
/// </summary>
internal static class FullDisks
{
    private const int Count = 3;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static ClusterPlan Draw(ClusterPlan drawn, Func<string, int, int> draw) => new()
    {
        Nodes = draw("full-disks.nodes", 3) == 1 ? 3 : 1,
        Clients = new() { Count = 1, ReadPercent = 0, ThinkTimeMax = Second * 1.2 },
        FlushEntries = 4,
        ChancePoints = drawn.ChancePoints,
        SafetyTime = Second * 70,
        HeartbeatInterval = Second / 2,
        ElectionTimeout = Second * 2,
        Options = [new("Tree.StallLimit", Percent: 0), new("Tree.RetryDelay", Percent: 0)],
        Triggers =
        [
            .. Enumerable.Range(1, Count).Select(turn => new TriggeredFault<MachineFaultKind>(
                Second * 5 * turn, "file", Skip: 0, Machine: 0, MachineFaultKind.DiskFull, Argument: 0,
                TimeSpan.FromMilliseconds(150 + draw("full-disks.duration", 200)))),
        ],
    };
}
