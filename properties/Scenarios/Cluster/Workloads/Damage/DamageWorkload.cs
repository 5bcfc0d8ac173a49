using SimGraph.Properties.Cluster.Workloads.Operator;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster.Workloads.Damage;

/// <summary>Damage to the data folders of a minority, and the repair that the manual describes.</summary>
internal sealed class DamageWorkload(ClusterRun run) : Workload(run)
{
    public static WorkloadKind Kind { get; } = new("damage", static plan => plan.Damage.Count > 0, static run => new DamageWorkload(run));

    public override void Start(TaskScope faults)
    {
        Restrictions.LastCopy.AppliesIf(true, World);
        faults.Run("damage", new FileDamage(World, Run.Platform, Run.Plan, Cluster, Run.Player).PlayAsync);
    }

    /// <summary>
    /// A damaged node must work like any other until it reports the damage, and the cluster must work beside it afterwards. Then the
    /// operator repairs it as the manual says: it gets an empty folder, and is replaced. A node that reports nothing gets no repair.
    /// </summary>
    public override async Task QuiesceAsync()
    {
        foreach (ClusterNode node in Cluster.Nodes.Where(static node => node.Damage.Exists))
        {
            await Run.WaitUntilAsync(
                () => node.Damage.WithoutLog is not { IsAlive: true }, "liveness.runs-without-log",
                () => $"n{node.Id} runs on, and writes to files of its log that have been deleted");
            ulong committed = Cluster.Commits.Newest;
            await Run.Steady.WriteDuringAsync(() => Run.WaitUntilAsync(
                () => Cluster.Members.All(other => other.Damage.IsReported || Cluster.Commits.AppliedBy(other.Id) > committed)
                    || AwaitsDamagedFounder(),
                "liveness.no-progress-beside-damage", () => $"n{node.Id} has a damaged file, and not all others apply new writes"));
            await RequireDamageReportedAsync(node);
            if (node.Damage.IsReported)
            {
                // No node can be replaced while a needed founder is down, so then all damaged nodes get their empty folders first.
                ClusterNode[] emptied = AwaitsDamagedFounder() ? [.. Cluster.Nodes.Where(static other => other.Damage.IsReported)] : [node];
                foreach (ClusterNode damaged in emptied)
                {
                    damaged.LoseDisk(Cluster.Commits.Membership!.Find(damaged.Id)!.Incarnation);
                }

                await Run.Find<OperatorWorkload>().QuiesceAsync();
            }
        }
    }

    private bool AwaitsDamagedFounder()
    {
        ClusterNode[] sound = [.. Cluster.Founders.Where(static node => !node.Damage.IsReported)];
        return Exemptions.AbsentFounder.AppliesIf(
            sound.Length < Cluster.Founders.Count && Cluster.NeedsAbsentFounder(sound, Cluster.Founders.Count), World);
    }

    /// <summary>Reads the node's whole state, and ignores any damage. If there is any, the node must still end.</summary>
    private async Task RequireDamageReportedAsync(ClusterNode node)
    {
        if (node.Damage.IsReported)
        {
            return;
        }

        LsmCorruptException? found = null;
        node.Inspect(async (state, cancellationToken) =>
        {
            try
            {
                await using LsmCursor cursor = state.OpenCursor();
                await cursor.MoveToFirstAsync(cancellationToken);
                while (cursor.IsValid)
                {
                    await cursor.MoveNextAsync(cancellationToken);
                }
            }
            catch (LsmCorruptException damage)
            {
                found = damage;
            }
        });
        await Run.WaitUntilAsync(
            () => node.Damage.IsReported || (node.IsInspected && found is null), "liveness.damage-not-reported",
            () => found is null ? $"n{node.Id} does not finish reading its state" : $"n{node.Id} runs on after a read of {found.File}");
    }
}
