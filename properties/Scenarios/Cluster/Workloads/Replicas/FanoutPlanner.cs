using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Presets;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Messaging;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Fanout;

/// <summary>Draws a plan from the run's choices: the shape, the enabled kinds of faults, their intensity, and the fault script.</summary>
internal sealed class FanoutPlanner(PlanChoices choices, string profile)
{
    // When a late replica starts, as a share of the time with faults.
    private const double LateShare = 0.7;

    private static readonly int[] Marks = [1000, 2, 3, 10, 100];
    private static readonly int[] Windows = [65536, 1024, 4096, 16384];
    private static readonly int[] Queues = [1000, 2, 16, 64];
    private static readonly int[] Pendings = [4096, 1, 8, 64];
    private static readonly int[] CatchUps = [512 * 1024, 1, 300, 4096];
    private static readonly int[] Chunks = [4096, 1, 500, 64 * 1024];
    private static readonly int[] Flushes = [200, 8, 20, 50, 5000];
    private static readonly TimeSpan SharedThinkTimeMin = TimeSpan.FromMilliseconds(300);

    private readonly FaultDraws _faults = new(profile, (option, bound) => choices.Draw($"fanout.{option}", bound));

    /// <summary>Draws the plan of the preset.</summary>
    public FanoutPlan Draw()
    {
        FanoutPlan shape = DrawShape(TimeSpan.FromMilliseconds(5_000 + Draw("safety-time", profile == Profiles.Brutal ? 55_000 : 25_000)));
        return profile == Profiles.Performance ? shape : AddFullDisks(AddStalls(AddSlowTransfers(AddFaults(shape))));
    }

    /// <summary>Adds read replicas to a cluster that has its own network and faults. Their script reaches only its first member.</summary>
    public ClusterPlan AddTo(ClusterPlan cluster)
    {
        FanoutPlan shape = DrawShape(cluster.SafetyTime) with { Members = 1 };
        FanoutPlan plan = AddSlowTransfers(AddFaults(shape));
        return cluster.Under(Restrictions.WorkableLimits, plan.EvictsSessions) with
        {
            StopLimit = plan.StopLimit,
            Replicas = plan with
            {
                Network = new NetworkOptions(),
                ThinkTimeMax = plan.ThinkTimeMax + SharedThinkTimeMin,
                EvictsSessions = false,
                Faults = cluster.IsQuiet ? [] : plan.Faults,
                Triggers = cluster.IsQuiet ? [] : plan.Triggers,
            },
        };
    }

    /// <summary>In one run of eight, a late replica's state transfer outlasts both the members' logs and its own buffer.</summary>
    private FanoutPlan AddSlowTransfers(FanoutPlan plan) => Draw("slow-transfers", 8) != 1 ? plan : plan with
    {
        LateReplicaAt = plan.SafetyTime * LateShare,
        Companions = Math.Max(plan.Companions, 50),
        ChunkBytes = Chunks.Min(),
        FlushEntries = Flushes.Min(),
        PendingMax = Pendings.Min(),
    };

    private FanoutPlan AddFullDisks(FanoutPlan plan) => Draw("stalls", 5) != 1 ? plan : plan with
    {
        StallLimit = TimeSpan.FromMilliseconds(400),
        Faults = StallFaults.AddTo(plan.Faults, plan.SafetyTime, plan.Members + plan.Replicas, Draw),
    };

    private FanoutPlan DrawShape(TimeSpan safety)
    {
        int replicas = 1 + Draw("replicas", 3);
        return new FanoutPlan
        {
            Members = 1 + Draw("members", 3),
            Replicas = replicas,
            OtherCentre = Draw("other-centre", 2) == 1,
            Stranger = profile != Profiles.Performance && Draw("stranger", 4) == 0,
            Writers = 1 + Draw("writers", 2),
            Forwarders = 1 + Draw("forwarders", 2),
            SafetyTime = safety,
            LateReplicaAt = Draw("late-replica", 3) == 0 ? safety * LateShare : TimeSpan.Zero,
            ThinkTimeMax = TimeSpan.FromMilliseconds(5 + Draw("think-time", 150)),
            ReportInterval = TimeSpan.FromMilliseconds(100 + Draw("report-interval", 900)),
            ReplyLimit = TimeSpan.FromMilliseconds(50 + Draw("reply-limit", 2_000)),
            Mark = Marks[Draw("mark", Marks.Length)],
            QueueMax = Queues[Draw("queue", Queues.Length)],
            InboxMax = Queues[Draw("inbox", Queues.Length)],
            PendingMax = Pendings[Draw("pending", Pendings.Length)],
            CatchUpBytes = CatchUps[Draw("catch-up-bytes", CatchUps.Length)],
            ChunkBytes = Chunks[Draw("chunk-bytes", Chunks.Length)],
            FlushEntries = Flushes[Draw("flush-entries", Flushes.Length)],
            IndexesBehindMax = (ulong)(5 + Draw("behind-max", 200)),
            Network = new NetworkOptions
            {
                LatencyBase = TimeSpan.FromMicroseconds(50 + Draw("latency", 5_000)),
                WindowBytes = Windows[Draw("window", Windows.Length)],
            },
        };
    }

    private FanoutPlan AddFaults(FanoutPlan plan) => plan with
    {
        ChancePoints = _faults.Enabled("chance-points"),
        CentreIsBlocked = plan.OtherCentre && Draw("other-centre.blocked", 2) == 1,
        Outage = ServerOutage.Draw(Draw),
        Limits = FanoutLimits.Draw(Draw),
        SharesForwarders = Draw("shares-forwarders", 3) == 1,
        FirstRefusesForwards = Draw("first-refuses-forwards", 4) == 1,
        EvictsSessions = Draw("evicts-sessions", 5) == 1,
        Companions = Draw("companions", 6) == 1 ? Draw("companions.count", 200) : 0,
        ImpatiencePercent = Draw("impatience", 3) * 5,
        Foreigner = Draw("foreigner", 4) == 3,
        ReplacesCluster = Draw("replaces-cluster", 2) == 1,
        NamesSilentFrom = plan.SafetyTime * (Draw("names-silent", 4) / 4.0),
        Network = AddFaults(plan.Network) with { ResolvesNames = Draw("names", 4) == 3 },
        FirstHostRefuses = Draw("names.first-refuses", 3) == 1,
        Disk = Draw("disk-errors", 3) == 1 ? DiskFailures.Draw(_faults) : plan.Disk,
        Faults = _faults.OfMachines(plan.SafetyTime, plan.Members + plan.Replicas + plan.Forwarders + plan.Writers),
        Triggers = ScriptedPresets.DrawTriggers(_faults, plan.SafetyTime, FanoutProbes.Required),
    };

    /// <summary>
    /// Adds disk stalls, so that requests of read replicas wait for a member's log, and stops the members while a late replica catches up.
    /// The stalls are too short to make a stop time out.
    /// </summary>
    private FanoutPlan AddStalls(FanoutPlan plan)
    {
        if (Draw("disk-stalls", 4) != 1)
        {
            return plan;
        }

        TimeSpan late = plan.SafetyTime * LateShare;
        TimeSpan stopAt = late + (plan.ReportInterval * (Draw("disk-stalls.stop", 100) / 100.0));
        IEnumerable<MachineFault> stops = Enumerable.Range(0, plan.Members)
            .Select(member => new MachineFault(stopAt, MachineFaultKind.Stop, member, 0, plan.ReportInterval));
        return plan with
        {
            LateReplicaAt = late,
            Disk = plan.Disk with
            {
                StallPartsPerMillion = 1 + Draw("disk-stalls.rate", 500_000), StallTimeMax = StallFaults.BriefStallMax,
            },
            Faults = [.. plan.Faults.Concat(stops).OrderBy(static fault => fault.At)],
        };
    }

    /// <summary>In some runs, connections and message sockets have the same quirks as those of Linux and NetMQ.</summary>
    private NetworkOptions AddFaults(NetworkOptions network)
    {
        NetworkFaultOptions faults = _faults.OfNetwork();
        return Draw("linux", 4) != 3
            ? network with { Faults = faults }
            : network with
            {
                Faults = faults.WithLinuxRetransmission() with { MutePartsPerMillion = _faults.Rate("network.mute", 50_000) },
                PendingReadResets = true,
                Messaging = MessagingOptions.Faithful,
            };
    }

    private int Draw(string option, int bound) => choices.Draw($"fanout.{option}", bound);
}
