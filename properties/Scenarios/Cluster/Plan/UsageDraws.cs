using SimGraph.Replication;
using static SimGraph.Properties.Cluster.Plan.ChangeKind;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Adds ways to use a cluster to a finished plan: options, shared objects, series of changes, and a lasting outage.</summary>
/// <param name="draw">Returns a number from 0 up to, but excluding, the bound for a named draw.</param>
internal sealed class UsageDraws(Func<string, int, int> draw)
{
    private const int OrdinalBound = 840;
    private const int ChangesMax = 20;

    // Without faults and pauses, clients write so much that one run can take minutes.
    private static readonly TimeSpan ThinkTimeMin = TimeSpan.FromMilliseconds(400);

    // A client that never waits for an outcome depends on the leader to report the end of its session.
    private static readonly AcknowledgementPlan MostlyAsynchronous =
        new(WriteAcknowledgement.Asynchronous, TimeSpan.FromSeconds(1), DefaultPercent: 20, AsynchronousPercent: 60, AllPercent: 0);

    private static readonly int[] NodesByChance = [3, 4, 5, 5, 5];
    private static readonly ChangeKind[] Changes =
        [Move, Move, ReplaceDisk, ReplaceDisk, ReplaceDisk, MoveToNewDisk, MoveToNewDisk, Grow, Replace, Remove, NameUnknownNode];
    private static readonly ChangeKind[] FollowUps = [ReplaceDisk, Move, Remove];

    public ClusterPlan AddTo(ClusterPlan plan) => AddMaintenance(plan) with
    {
        Options = draw("usage.options", 4) == 1 ? [.. ClusterOptionRanges.Draw(draw)] : [],
        Acknowledgements = plan.EvictsSessions && draw("usage.asynchronous", 4) != 0 ? MostlyAsynchronous : plan.Acknowledgements,
        ClientsPerProcess = plan.SharesConnections ? plan.Clients : 1,
        SharesAdministrator = plan.Changes.Count > 0 && draw("usage.shared-administrator", 4) == 1,
        Outage = PlannedOutage.Draw(draw, plan.ElectionTimeout),
    };

    /// <summary>
    /// In a third of the runs with an operator, it makes its changes in quick succession, often to the member that it has just changed, and
    /// mostly while another member is absent. Half of these runs have no other faults, so that the series is completed.
    /// </summary>
    private ClusterPlan AddMaintenance(ClusterPlan plan)
    {
        if (plan.Changes.Count == 0 || draw("maintenance", 3) != 1)
        {
            return plan;
        }

        var changes = new List<PlannedChange>();
        TimeSpan at = plan.ElectionTimeout * 3;
        while (at < plan.SafetyTime && changes.Count < ChangesMax)
        {
            bool hasAbsence = draw("maintenance.absence", 4) != 0;
            AddIf(hasAbsence, Leave);
            for (int left = 1 + draw("maintenance.changes", 2); left > 0; left--)
            {
                AddIf(true, Changes[draw("maintenance.kind", Changes.Length)]);
                AddIf(draw("maintenance.follows", 4) == 1, FollowUps[draw("maintenance.follow-up", FollowUps.Length)], isFollowUp: true);

                // Many mistakes about a member have no effect until it leads.
                AddIf(draw("maintenance.leads", 3) != 0, ChangeKind.Transfer, isFollowUp: true);
            }

            AddIf(hasAbsence, Return);
        }

        plan = plan with
        {
            Nodes = NodesByChance[draw("maintenance.nodes", NodesByChance.Length)],
            Changes = changes,
            Maneuvers = [],
            LateJoinAt = TimeSpan.Zero,
            ThinkTimeMax = plan.ThinkTimeMax > ThinkTimeMin ? plan.ThinkTimeMax : ThinkTimeMin,
        };
        return draw("maintenance.alone", 2) == 0 ? plan
            : plan with { Faults = [], Triggers = [], Network = plan.Network with { Faults = new() }, Disk = new() };

        void AddIf(bool condition, ChangeKind kind, bool isFollowUp = false)
        {
            if (condition)
            {
                changes.Add(new PlannedChange(at, kind, draw("maintenance.ordinal", OrdinalBound)) { IsFollowUp = isFollowUp });
                at += plan.ElectionTimeout * draw("maintenance.pause", 4) / 4;
            }
        }
    }
}
