using System.Collections.Immutable;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>
/// Interrupts procedures of several steps, such as the installation of a snapshot. They are rare and take milliseconds, so neither a random
/// time nor a random event falls into them. A run waits for many of them at once, because most never begin.
/// </summary>
internal static class RareEventFaults
{
    private const int DowntimeMillisecondsMax = 1_500;
    private const int FlushEntriesMax = 20;

    // Without faults and pauses, clients write so much that one run can take minutes.
    private static readonly TimeSpan ThinkTimeMin = TimeSpan.FromMilliseconds(200);

    private static readonly ImmutableArray<string> OnDisk =
    [
        "raft.snapshot-installed", "raft.suffix-truncated", "raft.membership-rolled-back", "raft.identities-recorded", "lsm.replaced",
        "lsm.compacted", "wal.segment-rolled", "wal.segment-deleted", "wal.tail-cut", "wal.torn-segment-removed", "repl.cut-crowded-log",
        "repl.snapshot-begun",
    ];

    private static readonly ImmutableArray<string> OnNetwork =
    [
        "raft.snapshot-needed", "repl.snapshot-sent", "repl.snapshot-resumed", "raft.transfer-begun", "raft.campaign-at-request",
        "raft.leader-elected", "raft.leader-removed-itself", "repl.peer-connection-retired", "repl.snapshot-begun",
    ];

    private static readonly ImmutableArray<FaultKind> DiskKinds =
        [FaultKind.CrashAfterFlushes, FaultKind.PowerLossAfterFlushes, FaultKind.FailedFlush];

    /// <summary>The kinds of faults that only these events trigger.</summary>
    public static IReadOnlyList<FaultKind> Kinds { get; } =
        [FaultKind.CrashAfterFlushes, FaultKind.PowerLossAfterFlushes, FaultKind.ResetAfterSends];

    /// <summary>A third of the runs interrupt procedures on the disk, and a third those on the network.</summary>
    public static ClusterPlan AddTo(ClusterPlan plan, Func<string, int, int> draw)
    {
        int family = draw("rare-events", 3);
        if (family == 0)
        {
            return plan;
        }

        // Each later election or restart may repair what an interruption has left. So some runs have no other faults, and a node that
        // joins late and needs a snapshot.
        TriggeredFault<FaultKind>[] faults = [.. Draw(plan.SafetyTime, onDisk: family == 1, draw)];
        return plan.Nodes < 3 || draw("rare-events.alone", 5) != 1 ? plan with { Triggers = [.. plan.Triggers, .. faults] } : plan with
        {
            Triggers = faults,
            Faults = [],
            Maneuvers = [],
            Changes = [],
            Priorities = 0,
            ThinkTimeMax = plan.ThinkTimeMax > ThinkTimeMin ? plan.ThinkTimeMax : ThinkTimeMin,
            Network = plan.Network with { Faults = new() },
            Disk = new(),
            LateJoinAt = plan.SafetyTime / 2,
            FlushEntries = Math.Min(plan.FlushEntries, FlushEntriesMax),
        };
    }

    private static IEnumerable<TriggeredFault<FaultKind>> Draw(TimeSpan during, bool onDisk, Func<string, int, int> draw)
    {
        foreach (string probe in onDisk ? OnDisk : OnNetwork)
        {
            for (int left = draw($"rare-events.{probe}", 3); left > 0; left--)
            {
                // Some procedures run only near the start, such as the first snapshot of a node.
                int from = left == 1 ? 0 : draw($"rare-events.{probe}.from", 1 + (int)during.TotalMilliseconds);
                yield return new TriggeredFault<FaultKind>(
                    TimeSpan.FromMilliseconds(from),
                    probe,
                    Skip: 0,
                    Machine: 0,
                    onDisk ? DiskKinds[draw($"rare-events.{probe}.kind", DiskKinds.Length)] : FaultKind.ResetAfterSends,
                    draw($"rare-events.{probe}.argument", 100_000),
                    TimeSpan.FromMilliseconds(draw($"rare-events.{probe}.duration", DowntimeMillisecondsMax)));
            }
        }
    }
}
