using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Presets;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Http;

/// <summary>Draws a plan from the run's choices: the shape, the enabled kinds of faults, their intensity, and the fault script.</summary>
internal sealed class HttpPlanner(PlanChoices choices, string profile)
{
    public const int ClusterClientsMax = 4;

    private static readonly int[] Requests = [256, 1, 2, 4];
    private static readonly int[] Flushes = [200, 8, 20, 5000];
    private static readonly int[] Windows = [65536, 1024, 4096];
    private static readonly string[] Streams = ["export", "export", "export", "export", "export", "scan", "query", "audit", "changes"];
    private static readonly TimeSpan SharedThinkTimeMin = TimeSpan.FromMilliseconds(200);

    private readonly FaultDraws _faults = new(profile, (option, bound) => choices.Draw($"http.{option}", bound));

    public static IReadOnlyList<string> Probes { get; } =
    [
        "http.body-too-slow", "http.busy", "http.client-gone", "http.cut-off", "http.foreign-host", "http.head-of-stream",
        "http.no-leader", "http.outcome-unknown", "http.problem-untold", "http.role-missing", "http.stopping", "http.time-limit",
        "http.token-missing", "http.token-unknown", "http.import-resumed", "http.unfinished",
    ];

    /// <summary>Draws the plan of the preset.</summary>
    public HttpPlan Draw()
    {
        HttpPlan shape = Complete(DrawShape());
        return profile == Profiles.Performance ? shape
            : Draw("interrupted-requests", 4) == 1 ? InterruptedRequests.Draw(shape, Draw)
            : AddStalls(BreakStreams(AddFaults(shape)));
    }

    /// <summary>
    /// Adds HTTP to a cluster that has its own network and faults. The script of the clients reaches only its first member.
    /// </summary>
    public ClusterPlan AddTo(ClusterPlan cluster)
    {
        HttpPlan plan = AddFaults(Complete(DrawShape() with { SafetyTime = cluster.SafetyTime }) with { Members = 1 });
        return cluster.Under(Restrictions.NetworkCapacity, plan.LargeElements) with
        {
            StopLimit = plan.StopLimit,
            Http = plan with
            {
                Network = new NetworkOptions(),
                Outage = null,
                LargeElements = false,
                ThinkTimeMax = plan.ThinkTimeMax + SharedThinkTimeMin,
                Faults = cluster.IsQuiet ? [] : plan.Faults,
                Triggers = cluster.IsQuiet ? [] : plan.Triggers,
            },
        };
    }

    private HttpPlan Complete(HttpPlan shape)
    {
        // With a small TCP window, a large command takes longer than an election timeout.
        shape = shape with { LargeElements = shape.Files && shape.Network.WindowBytes == Windows[0] && Draw("files.large", 3) == 1 };

        // With enough slots, all clients can follow a read replica's changes. Short logs make the replica install snapshots while they do.
        bool isFollowed = shape.ReadReplica && Draw("read-replica.followed", 3) > 0;
        shape = isFollowed ? shape with { RequestsMax = Requests.Max(), FlushEntries = Flushes.Min() } : shape;

        // Large elements would make each export of the inspector expensive, and the other clients' files exceed the small limits.
        shape = shape with
        {
            Inspects = !shape.LargeElements && Draw("inspects", 3) > 0,
            FollowsUpserts = shape.AllRoutes,
            SmallLimits = !shape.Imports && !shape.Files && Draw("small-limits", 2) == 1,
        };

        // Short logs make a member that was cut off install a snapshot while its stream is open.
        if (shape is { Inspects: true, Members: > 2 } && Draw("follows-members", 2) == 1)
        {
            shape = shape with { FollowsMembers = true, RequestsMax = Requests.Max(), FlushEntries = Flushes.Min() };
        }

        return shape;
    }

    /// <summary>Adds faults just after the head of a response, when the rest must still be read from the disk.</summary>
    private HttpPlan BreakStreams(HttpPlan plan)
    {
        if (!plan.Inspects || Draw("broken-streams", 2) == 0)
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
            LongTextLength = plan.SmallLimits || plan.Network.WindowBytes < Windows[0] ? 2_000 : 11_000,
            FlushEntries = Math.Min(plan.FlushEntries, 20),
            ExportPieceBytes = Math.Min(plan.ExportPieceBytes, 1024),
            Triggers = [.. faults, .. plan.Triggers],
        };
    }

    private HttpPlan AddStalls(HttpPlan plan) => Draw("stalls", 8) != 1 ? plan : plan with
    {
        StallLimit = TimeSpan.FromSeconds(1),

        // The first machine is the monitor.
        Faults = StallFaults.AddTo(plan.Faults, plan.SafetyTime, 1 + plan.Members + (plan.ReadReplica ? 1 : 0), Draw),
    };

    private HttpPlan AddFaults(HttpPlan shape)
    {
        HttpPlan plan = shape with
        {
            ImpatiencePercent = Draw("impatience", 3) * 10,
            Outage = ServerOutage.Draw(Draw),
            ChancePoints = _faults.Enabled("chance-points"),
            Triggers = ScriptedPresets.DrawTriggers(_faults, shape.SafetyTime, Probes),
        };

        // A crash hides what an earlier fault leaked or left out of the audit log, so some runs have only the triggered faults.
        return profile == Profiles.Swarm && Draw("triggers-alone", 4) == 1 ? plan : plan with
        {
            Network = shape.Network with { Faults = _faults.OfNetwork() },
            Disk = Draw("disk-errors", 4) == 1 ? DiskFailures.Draw(_faults) : shape.Disk,
            Faults = _faults.OfMachines(shape.SafetyTime, shape.Members + shape.Clients + (shape.ReadReplica ? 1 : 0)),
        };
    }

    private HttpPlan DrawShape() => new()
    {
        Members = 1 + Draw("members", 3),
        Clients = 1 + Draw("clients", 4),
        SafetyTime = TimeSpan.FromMilliseconds(5_000 + Draw("safety-time", profile == Profiles.Brutal ? 55_000 : 25_000)),
        ThinkTimeMax = TimeSpan.FromMilliseconds(5 + Draw("think-time", 150)),
        Companions = Draw("companions", 2) * Draw("companions-count", 60),
        ReadTimeMax = Draw("slow-readers", 3) == 0 ? TimeSpan.FromMilliseconds(1 + Draw("read-time", 3_000)) : TimeSpan.Zero,
        NeedsTokens = Draw("tokens", 3) == 0,
        Imports = Draw("imports", 3) == 1,
        ImportsPairs = Draw("imports.pairs", 2) == 1,
        Files = Draw("files", 5) == 1,
        Deletes = Draw("deletes", 3) == 1,
        ShortTimeouts = Draw("short-timeouts", 3) == 1,
        EndsIdle = Draw("ends-idle", 4) > 0,
        AllRoutes = Draw("all-routes", 6) == 1,
        StepSize = 2 * Draw("step-size", 4),
        ExportPieceBytes = 1 << (5 * Draw("export-piece", 4)),
        ScarceMemory = Draw("scarce-memory", 3) == 1,
        ReadsFromDisk = Draw("reads-from-disk", 2) == 1,
        ReadReplica = Draw("read-replica", 8) == 1,
        RequestsMax = Requests[Draw("requests", Requests.Length)],
        ClusterClients = 1 + Draw("cluster-clients", ClusterClientsMax),
        AuditFileBytes = 1 << (12 + Draw("audit-file", 10)),
        ChangesMax = Requests[Draw("changes", Requests.Length)],
        RequestLimit = TimeSpan.FromMilliseconds(400 << Draw("request-limit", 6)),
        DrainLimit = TimeSpan.FromMilliseconds(10 + Draw("drain-limit", 2_000)),
        FlushTime = TimeSpan.FromMicroseconds(100 << Draw("flush-time", 9)),
        FlushEntries = Flushes[Draw("flush-entries", Flushes.Length)],
        Network = new NetworkOptions
        {
            LatencyBase = TimeSpan.FromMicroseconds(50 + Draw("latency", 5_000)),
            WindowBytes = Windows[Draw("window", Windows.Length)],
        },
    };

    private int Draw(string option, int bound) => choices.Draw($"http.{option}", bound);
}
