using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Fanout;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

/// <summary>Draws read replicas and their writers, and the faults that aim at them.</summary>
internal sealed class FanoutPlanner(ClusterPlanner planner)
{
    // When a late replica starts, as a share of the time with faults.
    private const double LateShare = 0.7;

    private static readonly int[] Queues = [1000, 2, 16, 64];
    private static readonly TimeSpan SharedThinkTimeMin = TimeSpan.FromMilliseconds(300);

    private readonly ServiceDraws _draws = new(planner, "fanout");

    /// <summary>Draws the plan of the preset.</summary>
    public ClusterPlan Draw()
    {
        ClusterPlan plan = _draws.DrawCluster();
        FanoutPlan replicas = DrawShape(plan.SafetyTime);
        if (!planner.HasFaults)
        {
            return plan with { Replicas = replicas };
        }

        plan = plan with
        {
            Replicas = AddMishaps(replicas, plan.SafetyTime), Network = plan.Network with { ResolvesNames = OneIn("names", 4) },
        };
        plan = _draws.AddFaults(plan, replicas.Replicas + replicas.Forwarders + replicas.Writers, FanoutProbes.Required);
        plan = AddStalls(AddSlowTransfers(plan));
        return OneIn("stalls", 5) ? _draws.AddFullDisks(plan, plan.Nodes + replicas.Replicas, stallPercent: 20) : plan;
    }

    /// <summary>Adds read replicas to a cluster that has its own network and faults.</summary>
    public ClusterPlan AddTo(ClusterPlan cluster)
    {
        FanoutPlan plan = AddMishaps(DrawShape(cluster.SafetyTime), cluster.SafetyTime);
        return _draws.AddFaultsToShared(cluster.Under(Restrictions.WorkableLimits, plan.EvictsSessions), FanoutProbes.Required) with
        {
            Replicas = plan with { ThinkTimeMax = plan.ThinkTimeMax + SharedThinkTimeMin, EvictsSessions = false },
        };
    }

    /// <summary>In one run of eight, a late replica's state transfer outlasts both the members' logs and its own buffer.</summary>
    private ClusterPlan AddSlowTransfers(ClusterPlan plan) => !OneIn("slow-transfers", 8) ? plan : plan with
    {
        FlushEntries = 8,
        Replicas = plan.Replicas! with
        {
            LateReplicaAt = plan.SafetyTime * LateShare, Companions = Math.Max(plan.Replicas.Companions, 50),
            ChunkBytes = 1, PendingMax = 1,
        },
    };

    private FanoutPlan DrawShape(TimeSpan safety) => new()
    {
        Replicas = 1 + Draw("replicas", 3),
        OtherCentre = OneIn("other-centre", 2),
        Writers = 1 + Draw("writers", 2),
        Forwarders = 1 + Draw("forwarders", 2),
        LateReplicaAt = OneIn("late-replica", 3) ? safety * LateShare : TimeSpan.Zero,
        ThinkTimeMax = TimeSpan.FromMilliseconds(20 + Draw("think-time", 400)),
        ReportInterval = TimeSpan.FromMilliseconds(100 + Draw("report-interval", 900)),
        ReplyLimit = TimeSpan.FromMilliseconds(50 + Draw("reply-limit", 2_000)),
        Mark = _draws.Pick("mark", [1000, 2, 3, 10, 100]),
        QueueMax = _draws.Pick("queue", Queues),
        InboxMax = _draws.Pick("inbox", Queues),
        PendingMax = _draws.Pick("pending", [4096, 1, 8, 64]),
        CatchUpBytes = _draws.Pick("catch-up-bytes", [512 * 1024, 1, 300, 4096]),
        ChunkBytes = _draws.Pick("chunk-bytes", [4096, 1, 500, 64 * 1024]),
        IndexesBehindMax = (ulong)(5 + Draw("behind-max", 200)),
    };

    private FanoutPlan AddMishaps(FanoutPlan plan, TimeSpan safety) => plan with
    {
        CentreIsBlocked = plan.OtherCentre && OneIn("other-centre.blocked", 2),
        Outage = OneIn("replica-outage", 3) ? PlannedOutage.DrawWithoutPauses(Draw).Faults : null,
        OutageOrdinal = Draw("replica-outage.ordinal", plan.Replicas),
        Limits = FanoutLimits.Draw(Draw),
        SharesForwarders = OneIn("shares-forwarders", 3),
        FirstRefusesForwards = OneIn("first-refuses-forwards", 4),
        EvictsSessions = OneIn("evicts-sessions", 5),
        Companions = OneIn("companions", 6) ? Draw("companions.count", 200) : 0,
        ImpatiencePercent = Draw("impatience", 3) * 5,
        Stranger = OneIn("stranger", 4),
        Foreigner = OneIn("foreigner", 4),
        ReplacesCluster = OneIn("replaces-cluster", 2),
        NamesSilentFrom = safety * (Draw("names-silent", 4) / 4.0),
        FirstHostRefuses = OneIn("names.first-refuses", 3),
    };

    /// <summary>
    /// Adds disk stalls, so that requests of read replicas wait for a member's log, and stops the members while a late replica catches up.
    /// The stalls are too short to make a stop time out.
    /// </summary>
    private ClusterPlan AddStalls(ClusterPlan plan)
    {
        TimeSpan late = plan.SafetyTime * LateShare;
        TimeSpan interval = plan.Replicas!.ReportInterval;
        TimeSpan stopAt = late + (interval * (Draw("disk-stalls.stop", 100) / 100.0));
        IEnumerable<PlannedFault> stops = Enumerable.Range(0, plan.Nodes)
            .Select(member => new PlannedFault(stopAt, MachineFaultKind.Stop, FaultTarget.AnyMachine, member, interval, 0));
        return !OneIn("disk-stalls", 4) ? plan : plan.With(stops) with
        {
            Replicas = plan.Replicas with { LateReplicaAt = late },
            Disk = plan.Disk with
            {
                StallPartsPerMillion = 1 + Draw("disk-stalls.rate", 500_000), StallTimeMax = WorkloadPrograms.BriefStallMax,
            },
        };
    }

    private bool OneIn(string option, int runs) => Draw(option, runs) == 1;

    private int Draw(string option, int bound) => _draws.Draw(option, bound);
}
