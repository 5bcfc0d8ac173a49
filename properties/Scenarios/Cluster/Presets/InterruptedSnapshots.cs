using System.Collections.Immutable;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Short plans in which the transfer of a snapshot is interrupted several times. No fault deposes the leader, because a new one would start
/// afresh. In half of the plans the logs are so small that the leader cannot keep the entries that follow an interrupted snapshot.
/// </summary>
internal static class InterruptedSnapshots
{
    private const int Interruptions = 5;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static readonly ImmutableArray<(string Probe, MachineFaultKind Kind, int SkipMax)> Faults =
    [
        ("raft.snapshot-needed", ResetConnections, 3),
        ("repl.snapshot-send.step", ResetConnections, 12),
        ("repl.snapshot-receive.step", Crash, 12),
        ("repl.snapshot-receive.step", Stop, 12),
    ];

    public static ClusterPlan Draw(ClusterPlan drawn, string profile, Func<string, int, int> draw) => new()
    {
        Clients = 2,
        ReadPercent = 0,
        SafetyTime = Second * 7,
        FlushEntries = 4,
        SnapshotChunkBytes = 1,
        Sizes = draw("interrupted-snapshots.small-log", 2) == 1 ? new SizePlan(LargePercent: 100, LargeBytes: 8192, LogCommands: 1) : null,
        ChancePoints = drawn.ChancePoints,
        Network = new() { WindowBytes = 4096 },
        Faults = [new PlannedFault(Second * 1.5, Crash, FaultTarget.Follower, 0, Second * 1.5, 0)],
        Triggers = [.. Enumerable.Range(0, Interruptions).Select(_ => DrawInterruption(draw))],
    };

    private static TriggeredFault<MachineFaultKind> DrawInterruption(Func<string, int, int> draw)
    {
        (string probe, MachineFaultKind kind, int skipMax) = Faults[draw("interrupted-snapshots.kind", Faults.Length)];
        return new(
            From: TimeSpan.Zero, probe, draw("interrupted-snapshots.skip", skipMax), Machine: 0, kind, Argument: 0,
            TimeSpan.FromMilliseconds(draw("interrupted-snapshots.duration", 1_500)));
    }
}
