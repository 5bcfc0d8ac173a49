using SimGraph.Replication;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Draws the settings of nodes, clients and the network. No setting depends on the faults of the run.</summary>
/// <param name="draw">Returns a number from 0 up to, but excluding, the bound for a named draw.</param>
internal sealed class SettingDraws(Func<string, int, int> draw)
{
    private const int LargeBytesMin = 4 * 1024;
    private const int LargeBytesMax = (1024 - 4) * 1024;

    /// <summary>Large commands are slow to simulate, so a hundred writes to registers have about this many bytes at most.</summary>
    private const int BytesOfHundredWrites = 4 * 1024 * 1024;

    private static readonly WriteAcknowledgement[] DefaultLevels =
        [WriteAcknowledgement.Quorum, WriteAcknowledgement.Asynchronous, WriteAcknowledgement.All];

    public ClusterPlan AddTo(ClusterPlan shape)
    {
        ClusterPlan plan = WithClients(WithNodes(shape));
        return WithLimits(WithSizes(WithRenewal(plan with
        {
            Network = plan.Network with
            {
                WindowBytes = OneIn("small-window", 3) ? 1_024 + draw("small-window.bytes", 4_096) : plan.Network.WindowBytes,
                ResolvesNames = OneIn("resolves-names", 4),
                PendingReadResets = OneIn("pending-read-resets", 6),
            },
            LateJoinAt = plan.Nodes > 2 && OneIn("late-join", 5) ? plan.SafetyTime / 2 : TimeSpan.Zero,
            Options = OneIn("options", 3) ? [.. ClusterOptionRanges.Draw(draw)] : [],
        })));
    }

    private ClusterPlan WithNodes(ClusterPlan plan)
    {
        bool leases = !OneIn("leases.off", 3);
        bool finds = OneIn("finding", 6);
        return plan.Under(Restrictions.LeaseClocks, leases) with
        {
            Priorities = OneIn("priorities", 4) ? draw("priorities.of-nodes", 1 << 20) : 0,

            // Machines drift by 100,000 parts per million at most, in either direction: the fastest clock runs 1.1 / 0.9 times as fast as
            // the slowest.
            LeaseDriftBoundPartsPerMillion = leases ? 250_000 : -1,
            Clients = plan.Clients with { LeaseReadPercent = !leases ? 0 : OneIn("leases.only", 2) ? 100 : 50 },
            Finding = finds ? new FindingPlan(OneIn("finding.by-number", 2), draw("finding.move", 3) * 50) : null,
            NodesMove = !finds && OneIn("moves", 4),
            AppendBytesMax = OneIn("small-appends", 3) ? 1 + draw("small-appends.bytes", 500) : plan.AppendBytesMax,

            // With one key in each chunk, a snapshot transfer can be interrupted at many points.
            SnapshotChunkBytes = draw("chunks", 3) switch { 0 => plan.SnapshotChunkBytes, 1 => 1, _ => 200 + draw("chunks.bytes", 2_000) },
            ReadsFromDisk = OneIn("reads-from-disk", 2),
            HasSmallTables = OneIn("small-tables", 4),
        };
    }

    /// <summary>Only a share of the writes waits for all members, because a destroyed member would otherwise block every write.</summary>
    private ClusterPlan WithClients(ClusterPlan plan)
    {
        bool shares = OneIn("shared-connections", 4);
        bool evicts = OneIn("evicts-sessions", 10);

        // A client that never waits for an outcome depends on the leader to report the end of its session.
        bool isMostlyAsynchronous = evicts && !OneIn("evicts-sessions.other-levels", 4);
        return plan.Under(Restrictions.WorkableLimits, evicts) with
        {
            Clients = plan.Clients with
            {
                SharesConnections = shares, PerProcess = shares ? plan.Clients.Count : 1, EvictsSessions = evicts,
            },
            Acknowledgements = isMostlyAsynchronous ? new(WriteAcknowledgement.Asynchronous, TimeSpan.FromSeconds(1), 20, 60, 0)
                : OneIn("acknowledgements", 2) ? null
                : new AcknowledgementPlan(
                    DefaultLevels[draw("acknowledgements.default", DefaultLevels.Length)],
                    TimeSpan.FromMilliseconds(50 + draw("acknowledgements.all-limit", 4_000)),
                    draw("acknowledgements.by-default", 30),
                    draw("acknowledgements.asynchronous", 40),
                    draw("acknowledgements.all", 20)),
        };
    }

    /// <summary>Lets connections reach their age limit. In half of these runs, the clients leave the renewal to the nodes.</summary>
    private ClusterPlan WithRenewal(ClusterPlan plan)
    {
        TimeSpan age = plan.HeartbeatInterval + TimeSpan.FromMilliseconds(200 + draw("connection-age.milliseconds", 6_000));
        return !OneIn("connection-age", 3) ? plan : plan with
        {
            ConnectionAgeLimit = age,
            ConnectionRenewalLimit = TimeSpan.FromMilliseconds(100 + draw("connection-age.renewal", 5_000)),
            Clients = OneIn("connection-age.clients", 2) ? plan.Clients with { ConnectionAgeLimit = age / 2 } : plan.Clients,
        };
    }

    /// <summary>Adds large commands. In most of these runs, nodes hold only a few of them in memory.</summary>
    private ClusterPlan WithSizes(ClusterPlan plan)
    {
        int largest = (int)Math.Min(LargeBytesMax, plan.CommandBytesMax);
        bool isDrawn = OneIn("sizes", 4);
        plan = plan.Under(Restrictions.NetworkCapacity, isDrawn && largest < LargeBytesMax);
        int bytes = Math.Max(LargeBytesMin, largest >> draw("sizes.scale", 10));
        return !isDrawn || largest < LargeBytesMin ? plan : plan with
        {
            Sizes = new SizePlan(Math.Clamp(BytesOfHundredWrites / bytes, 3, 100), bytes, draw("sizes.log-commands", 6) switch
            {
                0 => 0, 1 => 3, 2 => 2, _ => 1,
            }),
        };
    }

    /// <summary>
    /// The connection limit admits all clients, so that none starves. Half-open connections still exceed it until they time out.
    /// </summary>
    private ClusterPlan WithLimits(ClusterPlan plan)
    {
        int connections = (plan.Clients.Count * (plan.Clients.SharesConnections ? 2 : 1)) + (plan.Clients.EvictsSessions ? 1 : 0);
        var limits = new LimitPlan(
            Low("inbox", 1, 4), Low("outbox", 1, 4096), Low("pipelined", 1, 2), Low("clients", connections, 1), Low("handshakes", 1, 3),
            (plan.ElectionTimeout * 2) + TimeSpan.FromMilliseconds(draw("limits.idle", 10_000)));
        return OneIn("limits", 5) ? plan.Under(Restrictions.WorkableLimits, limits.ClientConnections > 0) with { Limits = limits } : plan;

        int Low(string name, int least, int spread) => draw($"limits.{name}", 2) * (least + draw($"limits.{name}.value", spread));
    }

    private bool OneIn(string option, int runs) => draw(option, runs) == 1;
}
