using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Presets;
using SimGraph.Properties.Http;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Draws HTTP services and their clients, and the faults that aim at them.</summary>
internal sealed class HttpPlanner(ClusterPlanner planner)
{
    public const int ClusterClientsMax = 4;

    private const int WideWindowBytes = 65536;

    private static readonly int[] Requests = [256, 1, 2, 4];
    private static readonly string[] Streams = ["export", "export", "export", "export", "export", "scan", "query", "audit", "changes"];
    private static readonly TimeSpan SharedThinkTimeMin = TimeSpan.FromMilliseconds(200);

    private readonly ServiceDraws _draws = new(planner, "http");

    public static IReadOnlyList<string> Probes { get; } =
    [
        "http.body-too-slow", "http.busy", "http.client-gone", "http.cut-off", "http.foreign-host", "http.head-of-stream",
        "http.no-leader", "http.outcome-unknown", "http.problem-untold", "http.role-missing", "http.stopping", "http.time-limit",
        "http.token-missing", "http.token-unknown", "http.import-resumed", "http.unfinished",
    ];

    /// <summary>Draws the plan of the preset.</summary>
    public ClusterPlan Draw()
    {
        ClusterPlan plan = AddService(_draws.DrawCluster() with
        {
            ReadsFromDisk = Draw("reads-from-disk", 2) == 1,
            Disk = new()
            {
                Flush = DiskLatency.Around(TimeSpan.FromMicroseconds(100 << Draw("flush-time", 9))),
                Read = DiskLatency.Around(TimeSpan.FromMicroseconds(50 << (3 * Draw("read-latency", 3)))),
            },
        });
        if (!planner.HasFaults || Draw("interrupted-requests", 4) == 1)
        {
            return planner.HasFaults ? InterruptedRequests.Draw(plan, Draw) : plan;
        }

        // The first machine after the members is the monitor.
        int servers = 1 + (plan.Http!.ReadReplica ? 1 : 0);
        plan = BreakStreams(_draws.AddFaults(plan, servers + plan.Http.Clients, Probes));
        return Draw("stalls", 8) == 1 ? _draws.AddFullDisks(plan, plan.Nodes + servers, stallPercent: 45) : plan;
    }

    /// <summary>Adds HTTP to a cluster that has its own network and faults.</summary>
    public ClusterPlan AddTo(ClusterPlan cluster)
    {
        ClusterPlan plan = _draws.AddFaultsToShared(AddService(cluster), Probes);
        return plan.Under(Restrictions.NetworkCapacity, plan.Http!.LargeElements) with
        {
            Http = plan.Http with { LargeElements = false, ThinkTimeMax = plan.Http.ThinkTimeMax + SharedThinkTimeMin },
        };
    }

    private ClusterPlan AddService(ClusterPlan cluster)
    {
        HttpPlan http = DrawShape();

        // With a small TCP window, a large command takes longer than an election timeout. Large elements would make each export of the
        // inspector expensive, and the other clients' files exceed the small limits.
        bool isNarrow = cluster.Network.WindowBytes < WideWindowBytes;
        bool isLarge = http.Files && !isNarrow && Draw("files.large", 2) == 1;
        bool inspects = !isLarge && Draw("inspects", 3) > 0;
        bool followsMembers = inspects && cluster.Nodes > 2 && Draw("follows-members", 2) == 1;

        // With enough slots, all clients can follow the changes. Short logs make a server install snapshots while they do.
        bool isFollowed = followsMembers || (http.ReadReplica && Draw("read-replica.followed", 3) > 0);
        return cluster.Under(Restrictions.NetworkCapacity, http.Files && isNarrow) with
        {
            FlushEntries = isFollowed ? Math.Min(cluster.FlushEntries, 8) : cluster.FlushEntries,
            EndsUnderLoad = Draw("ends-under-load", 4) == 1,
            Http = http with
            {
                LargeElements = isLarge,
                Inspects = inspects,
                FollowsMembers = followsMembers,
                FollowsUpserts = http.AllRoutes,
                SmallLimits = !http.Imports && !http.Files && Draw("small-limits", 2) == 1,
                RequestsMax = isFollowed ? Requests.Max() : http.RequestsMax,
            },
        };
    }

    /// <summary>Adds faults just after the head of a response, when the rest must still be read from the disk.</summary>
    private ClusterPlan BreakStreams(ClusterPlan plan)
    {
        if (plan.Http is not { Inspects: true } http || Draw("broken-streams", 2) == 0)
        {
            return plan;
        }

        IEnumerable<TriggeredFault<MachineFaultKind>> faults = Streams.Select(route => new TriggeredFault<MachineFaultKind>(
            From: TimeSpan.Zero,
            WireExchange.StreamProbeOf(route),
            Skip: Draw("broken-streams.skip", 6),
            Machine: 0,
            Draw("broken-streams.kind", 4) == 1 ? MachineFaultKind.Stop : MachineFaultKind.ReadError,
            Argument: 0,
            TimeSpan.FromMilliseconds(2 << Draw("broken-streams.duration", 9))));
        return plan with
        {
            ReadsFromDisk = true,
            FlushEntries = Math.Min(plan.FlushEntries, 20),
            Triggers = [.. faults, .. plan.Triggers],
            Http = http with
            {
                LongTextLength = http.SmallLimits || plan.Network.WindowBytes < WideWindowBytes ? 2_000 : 11_000,
                ExportPieceBytes = Math.Min(http.ExportPieceBytes, 1024),
            },
        };
    }

    private HttpPlan DrawShape() => new()
    {
        Clients = 1 + Draw("clients", 4),
        ThinkTimeMax = TimeSpan.FromMilliseconds(5 + Draw("think-time", 150)),
        Companions = Draw("companions", 2) * Draw("companions-count", 60),
        ReadTimeMax = Draw("slow-readers", 3) == 0 ? TimeSpan.FromMilliseconds(1 + Draw("read-time", 3_000)) : TimeSpan.Zero,
        NeedsTokens = Draw("tokens", 3) == 0,
        Imports = Draw("imports", 2) == 1,
        ImportsPairs = Draw("imports.pairs", 2) == 1,
        Files = Draw("files", 3) == 1,
        Deletes = Draw("deletes", 2) == 1,
        ShortTimeouts = Draw("short-timeouts", 3) == 1,
        AllRoutes = Draw("all-routes", 4) == 1,
        StepSize = 2 * Draw("step-size", 4),
        ExportPieceBytes = 1 << (5 * Draw("export-piece", 4)),
        ScarceMemory = Draw("scarce-memory", 3) == 1,
        ReadReplica = Draw("read-replica", 5) == 1,
        RequestsMax = Requests[Draw("requests", Requests.Length)],
        ClusterClients = 1 + Draw("cluster-clients", ClusterClientsMax),
        AuditFileBytes = 1 << (12 + Draw("audit-file", 10)),
        ChangesMax = Requests[Draw("changes", Requests.Length)],
        RequestLimit = TimeSpan.FromMilliseconds(400 << Draw("request-limit", 6)),
        DrainLimit = TimeSpan.FromMilliseconds(10 + Draw("drain-limit", 2_000)),
        ImpatiencePercent = planner.HasFaults ? Draw("impatience", 3) * 10 : 0,
    };

    private int Draw(string option, int bound) => _draws.Draw(option, bound);
}
