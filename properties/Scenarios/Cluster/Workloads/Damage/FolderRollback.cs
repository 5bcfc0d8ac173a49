// A node on an older copy of its folder has forgotten votes and entries, and looks like one that lags. While only a bare quorum runs, that
// is harmless, because every election is unanimous. So the other nodes stay off until the victim has caught up, or knows of its loss.

using SimGraph.Properties.Cluster.Faults;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Damage;

/// <summary>Returns the disk of one node to an older copy.</summary>
internal sealed class FolderRollback(
    IPlatform harness, ClusterPlan plan, ClusterUnderTest cluster, ClusterFaultPlayer faults, ClusterNode victim)
{
    public const string NoticedProbe = "raft.loss-noticed";

    /// <summary>Returns true if the victim has noticed its loss. It is then cut off from its peers, and has not caught up.</summary>
    /// <param name="lagging">The nodes outside a bare quorum. They are off afterwards, and the supervisor may start them.</param>
    /// <param name="cancellationToken">The end of the faults. The operator then replaces a victim that is still unaware.</param>
    public async Task<bool> PlayAsync(ClusterNode[] lagging, CancellationToken cancellationToken)
    {
        bool isUnaware = false;
        Restrictions.UnnoticedRollback.AppliesIf(true, cluster.World);
        foreach (ClusterNode node in lagging)
        {
            node.IsAbsent = true;
            node.Machine.Crash();
        }

        try
        {
            await harness.Clock.DelayAsync(plan.HeartbeatInterval, cancellationToken);
            FolderCopy copy = victim.Machine.Disk.Copy();
            ulong firstTerm = cluster.Elections.NewestTerm;
            await harness.Clock.DelayAsync(plan.ElectionTimeout, cancellationToken);

            // Nobody tells a leader what it has lost, and it could lead the same term again with other entries.
            if (victim.Damage.IsReported || cluster.Elections.HasLedSince(firstTerm, victim.Id))
            {
                return false;
            }

            ulong term = cluster.Nodes.Max(static node => node.Replica?.Status.Term ?? 0);
            LogPosition held = cluster.Logs.LastOf(victim.Id);
            isUnaware = true;
            victim.RollBack(copy);
            victim.Boot();
            bool hasNoticed = await NoticesAsync(term > held.Term ? new LogPosition(0, term) : held, cancellationToken);
            isUnaware = false;
            return hasNoticed;
        }
        finally
        {
            Array.ForEach(lagging, static node => node.IsAbsent = false);
            if (isUnaware)
            {
                victim.Damage.Condemn();
                victim.Machine.Crash();
            }
        }
    }

    /// <summary>Returns false if the victim's log reaches the position first.</summary>
    private async Task<bool> NoticesAsync(LogPosition needed, CancellationToken cancellationToken)
    {
        (Incarnation Process, ulong Term)? noticed = null;
        Action endListening = cluster.World.Trace.Triggers.Listen(NoticedProbe, () =>
        {
            noticed = (victim.Machine.Process!, cluster.Elections.NewestTerm);
            faults.CutPeerLinks(victim);
        }, [victim.Machine]);
        try
        {
            while (cluster.Logs.LastOf(victim.Id) is var last && (last.Term, last.Index).CompareTo((needed.Term, needed.Index)) < 0)
            {
                if (noticed is { Process.IsAlive: false })
                {
                    noticed = null;
                    faults.HealPeerLinks(victim);
                }
                else if (victim.Replica?.Status.Term > noticed?.Term)
                {
                    // A node publishes its status only after it has written what the turn has decided.
                    return true;
                }

                await harness.Clock.DelayAsync(plan.HeartbeatInterval / 2, cancellationToken);
            }

            faults.HealPeerLinks(victim);
            return false;
        }
        finally
        {
            endListening();
        }
    }
}
