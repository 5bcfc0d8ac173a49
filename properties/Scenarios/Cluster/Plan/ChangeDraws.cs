using System.Collections.Immutable;
using static SimGraph.Properties.Cluster.Plan.ChangeKind;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>
/// Draws the operator's script: changes in quick succession, often to the member that it has just changed, and often while another member
/// is absent.
/// </summary>
internal sealed class ChangeDraws(ClusterPlanner planner)
{
    /// <summary>The operator's two clients, or one of them and the steady writer.</summary>
    public const int Connections = 2;

    private const int OrdinalBound = 840;
    private const int ChangesMax = 20;

    /// <summary>A run takes its changes from one of these lists. The last one needs five nodes to get far.</summary>
    private static readonly ImmutableArray<ImmutableArray<ChangeKind>> Families =
    [
        [Grow],
        [Grow, Grow, Remove, RemoveLeader, Replace, ReplaceDisk, ChangeKind.Transfer],
        [Move, Move, ReplaceDisk, ReplaceDisk, ReplaceDisk, MoveToNewDisk, MoveToNewDisk, Grow, Replace, Remove, NameUnknownNode],
    ];

    private static readonly PlannedChange FirstGrowth = new(TimeSpan.Zero, Grow, Ordinal: 0);
    private static readonly ImmutableArray<ChangeKind> FollowUps = [ReplaceDisk, Move, Remove];

    /// <summary>A node that the operator has added has no list of members from which it could learn their new addresses.</summary>
    public ClusterPlan AddTo(ClusterPlan plan)
    {
        int family = planner.Draw("operator.family", Families.Length);
        bool isLarge = family == Families.Length - 1;

        // Many clusters begin as one node, whose options then name no other. Maneuvers need three voters from the start.
        bool growsFirst = isLarge && plan.Maneuvers.Count == 0 && planner.Draw("operator.grows-first", 3) == 1;
        return plan.Under(Restrictions.KnownAddresses, plan.NodesMove).Admitting(Connections) with
        {
            Nodes = growsFirst ? 1 : isLarge ? Math.Max(plan.Nodes, planner.Pick("operator.nodes", [3, 4, 5, 5])) : plan.Nodes,
            LateJoinAt = growsFirst ? TimeSpan.Zero : plan.LateJoinAt,
            Spares = 2,
            NodesMove = false,
            Operator = new OperatorPlan
            {
                Changes = [.. Enumerable.Repeat(FirstGrowth, growsFirst ? 2 : 0), .. DrawChanges(plan, Families[family])],
                SharesAdministrator = planner.Draw("operator.shares-administrator", 4) == 1,
            },
        };
    }

    private List<PlannedChange> DrawChanges(ClusterPlan plan, ImmutableArray<ChangeKind> kinds)
    {
        var changes = new List<PlannedChange>();
        TimeSpan pauseMax = plan.FaultPace * (1 << planner.Draw("operator.pause-max", 3));
        int absencePercent = planner.Pick("operator.absences", [0, 75, 75]);

        // Beside maneuvers, the operator begins when the first of them has replaced the leader.
        TimeSpan at = plan.ElectionTimeout * (plan.Maneuvers.Count > 0 ? 5.5 : 3);
        while (at < plan.SafetyTime && changes.Count < ChangesMax)
        {
            bool hasAbsence = planner.Draw("operator.absence", 100) < absencePercent;
            AddIf(hasAbsence, Leave);
            for (int left = 1 + planner.Draw("operator.changes", 2); left > 0; left--)
            {
                AddIf(true, planner.Pick("operator.kind", kinds));
                AddIf(kinds.Length > 1 && planner.Draw("operator.follows", 4) == 1, planner.Pick("operator.follow-up", FollowUps), true);

                // Many mistakes about a member have no effect until it leads.
                AddIf(planner.Draw("operator.leads", 3) != 0, ChangeKind.Transfer, isFollowUp: true);
            }

            AddIf(hasAbsence, Return);
        }

        return changes;

        void AddIf(bool condition, ChangeKind kind, bool isFollowUp = false)
        {
            if (condition)
            {
                changes.Add(new PlannedChange(at, kind, planner.Draw("operator.ordinal", OrdinalBound))
                {
                    IsFollowUp = isFollowUp, IsMistaken = planner.Draw("operator.mistake", 3) == 1,
                });
                at += pauseMax * planner.Draw("operator.pause", 4) / 4;
            }
        }
    }
}
