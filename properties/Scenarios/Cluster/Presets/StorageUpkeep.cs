using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Plans that disturb the flushes and compactions of a node's state. The node keeps running, because a restart would hide stuck work and
/// leaked files.
/// </summary>
internal static class StorageUpkeep
{
    private const int FullDisks = 3;
    private const int SlowReads = 8;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Returns a plan whose disks are full when a table is written, for longer than a flush waits. Writes are rare, because a node ends if
    /// its log meets a full disk. They continue for long enough to show that the state is flushed again.
    /// </summary>
    public static ClusterPlan OnFullDisks(ClusterPlan drawn, string profile, Func<string, int, int> draw) => Shape(drawn, draw) with
    {
        Clients = 1,
        SafetyTime = Second * 70,
        HeartbeatInterval = Second / 2,
        ElectionTimeout = Second * 2,
        ThinkTimeMax = Second * 1.2,
        Options = [new("Tree.StallLimit", Percent: 0), new("Tree.RetryDelay", Percent: 0)],
        Triggers =
        [
            .. Enumerable.Range(1, FullDisks).Select(turn => new TriggeredFault<MachineFaultKind>(
                Second * 5 * turn, "file", Skip: 0, Machine: 0, MachineFaultKind.DiskFull, Argument: 0,
                TimeSpan.FromMilliseconds(150 + draw("full-disks.duration", 200)))),
        ],
    };

    /// <summary>Returns a plan in which single reads lag, while compactions replace the tables that they are reading.</summary>
    public static ClusterPlan WithSlowReads(ClusterPlan drawn, string profile, Func<string, int, int> draw) => Shape(drawn, draw) with
    {
        Clients = 4,
        Readers = 3,
        SafetyTime = Second * (2 + (SlowReads / 2.0)),
        ReadsFromDisk = true,
        Options = [new("Tree.LevelZeroTables", Percent: 0)],
        Triggers =
        [
            .. Enumerable.Range(0, SlowReads).Select(turn => new TriggeredFault<MachineFaultKind>(
                Second * (2 + (turn / 2.0)), "read", Skip: 0, Machine: 0, MachineFaultKind.Starve,
                (int)StarvationTarget.Operation, Second)),
        ],
    };

    private static ClusterPlan Shape(ClusterPlan drawn, Func<string, int, int> draw) => new()
    {
        Nodes = draw("upkeep.nodes", 3) == 1 ? 3 : 1,
        ReadPercent = 0,
        FlushEntries = 4,
        ChancePoints = drawn.ChancePoints,
    };
}
