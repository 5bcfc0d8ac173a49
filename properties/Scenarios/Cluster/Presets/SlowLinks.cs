using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Plans in which the leader flushes its state several times while it sends one snapshot. The links carry several times the traffic of the
/// writes, so the receiver is able to catch up.
/// </summary>
internal static class SlowLinks
{
    private const int BytesPerSecond = 16 * 1024;

    // Long enough to elect a leader and to write the largest state.
    private static readonly TimeSpan SafetyTime = TimeSpan.FromSeconds(14);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static ClusterPlan Draw(ClusterPlan drawn, Func<string, int, int> draw)
    {
        var plan = new ClusterPlan
        {
            SafetyTime = SafetyTime,
            HeartbeatInterval = Second / 4,
            ElectionTimeout = Second * 2,
            Clients = new()
            {
                Count = 1,
                ThinkTimeMax = Second,
                InitialStateBytes = BytesPerSecond * (2 + draw("slow-links.snapshot-seconds", 3)),
            },
            FlushEntries = 4 + draw("slow-links.flush-entries", 4),
            SnapshotChunkBytes = drawn.SnapshotChunkBytes,
            ChancePoints = drawn.ChancePoints,
            Network = new NetworkOptions { BandwidthBytesPerSecond = BytesPerSecond, WindowBytes = drawn.Network.WindowBytes },
            RecoveryLoad = RecoveryLoad.SteadyWrites,
        };

        // Buffers that hold the whole snapshot keep a ping behind it for longer than the limit of a write.
        plan = draw("slow-links.buffers", 2) != 1 ? plan : plan with
        {
            BuffersLinks = true,
            SnapshotChunkBytes = Math.Min(plan.SnapshotChunkBytes, BytesPerSecond / 8),
            Options = [new PlannedOption("Replica.WriteLimit", Percent: 50)],
        };
        var grows = new OperatorPlan { Changes = [new(SafetyTime - Second, ChangeKind.Grow, 0)] };
        return draw("slow-links.learner", 2) == 1
            ? plan with { Nodes = 1 + draw("slow-links.nodes", 3), Spares = 1, Operator = grows }
            : plan with { Faults = [new PlannedFault(Second * 4, MachineFaultKind.Crash, FaultTarget.Follower, 0, SafetyTime, 0)] };
    }
}
