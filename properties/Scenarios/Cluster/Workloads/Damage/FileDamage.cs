// Damages the data folders of a minority. A damaged node may refuse to start, or end when it finds the damage. It must never serve
// wrong data, or help to elect a leader that lacks a committed entry; the usual checkers judge that.

using SimGraph.Properties.Cluster.Faults;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Damage;

/// <summary>Plays the <see cref="ClusterPlan.Damage"/> of a plan, one after the other.</summary>
internal sealed class FileDamage(World world, IPlatform harness, ClusterPlan plan, ClusterUnderTest cluster, ClusterFaultPlayer faults)
{
    public const string DamagedProbe = "cluster.file-damaged";
    public const string DeletedProbe = "cluster.file-deleted";

    // A record may end in zeros, so only a byte this far from the last other byte is certainly after it.
    private const int TornWriteDistance = 512;

    private int Minority => (cluster.Founders.Count - 1) / 2;

    public async Task PlayAsync(CancellationToken cancellationToken)
    {
        foreach (PlannedDamage damage in world.OmitsFaults || Minority == 0 ? [] : plan.Damage)
        {
            await harness.Clock.DelayAsync(damage.Pause, cancellationToken);
            ClusterNode victim = cluster.Founders[damage.Ordinal % Minority];
            IEnumerable<ClusterNode> needed =
                damage.Kind == DamageKind.TornWriteOnAll ? cluster.Founders : cluster.Founders.Skip(Minority).Append(victim);
            while (Restrictions.UnrecordedFolder.AppliesIf(!needed.All(cluster.IsRecorded), world))
            {
                await harness.Clock.DelayAsync(plan.HeartbeatInterval, cancellationToken);
            }

            await (damage.Kind switch
            {
                DamageKind.TornWriteOnAll => TearAllAsync(damage, cancellationToken),
                DamageKind.LastRecordOfBareQuorum => DamageBareQuorumAsync(victim, damage, cancellationToken),
                DamageKind.OlderCopy => RollBackAsync(victim, damage, cancellationToken),
                DamageKind.DeletedFiles => DeleteAsync(victim, damage, cancellationToken),
                _ => DamageAsync(victim, damage, cancellationToken),
            });
        }
    }

    private async Task DamageAsync(ClusterNode victim, PlannedDamage damage, CancellationToken cancellationToken)
    {
        await EndAsync([victim], damage.End);
        FlipBit(victim, damage);
        await RestartAsync([victim], plan.HeartbeatInterval, cancellationToken);
    }

    private async Task DamageBareQuorumAsync(ClusterNode victim, PlannedDamage damage, CancellationToken cancellationToken)
    {
        ClusterNode[] lagging = ChooseLagging(victim);
        ClusterNode[] quorum = [.. cluster.Founders.Except(lagging)];
        await EndAsync(lagging, damage.End);
        await harness.Clock.DelayAsync(plan.ElectionTimeout, cancellationToken);
        await EndAsync(quorum, damage.End);
        FlipBit(victim, damage);
        await RestartAsync([victim, .. lagging], plan.HeartbeatInterval, cancellationToken);
        await RestartAsync(quorum, plan.ElectionTimeout * 4, cancellationToken);
    }

    /// <summary>Once the victim knows of its loss, it restarts beside only those nodes that lack the same entries.</summary>
    private async Task RollBackAsync(ClusterNode victim, PlannedDamage damage, CancellationToken cancellationToken)
    {
        ClusterNode[] lagging = ChooseLagging(victim);
        if (await new FolderRollback(harness, plan, cluster, faults, victim).PlayAsync(lagging, cancellationToken))
        {
            ClusterNode[] quorum = [.. cluster.Founders.Except(lagging)];
            await EndAsync(quorum, damage.End);
            faults.HealPeerLinks(victim);
            await RestartAsync([victim, .. lagging], plan.HeartbeatInterval, cancellationToken);
            await RestartAsync(quorum, plan.ElectionTimeout * 4, cancellationToken);
        }
    }

    private async Task DeleteAsync(ClusterNode victim, PlannedDamage damage, CancellationToken cancellationToken)
    {
        // Until a folder has joined its cluster, it cannot tell a deleted log from one that it never had.
        while (Restrictions.UnrecordedFolder.AppliesIf(!victim.Machine.IsOn || victim.Replica is not { Cluster.IsKnown: true }, world))
        {
            await harness.Clock.DelayAsync(plan.HeartbeatInterval, cancellationToken);
        }

        string folder = damage.Ordinal / 8 % 4 == 3 ? victim.Options.State.Tree.Folder : victim.Options.LogDirectory;
        string[] files = [.. victim.Machine.Disk.Files().Where(file => DiskPath.DirectoryOf(file) == folder)];
        string path = damage.Ordinal / 32 % 2 == 0 || files is [] ? folder : files[damage.Ordinal / 64 % files.Length];
        if (victim.Machine.Disk.Delete(path))
        {
            harness.Probes.Reachable(DeletedProbe);
            victim.Damage.AddDeleted(path, victim.Machine.Process!);
        }
    }

    private ClusterNode[] ChooseLagging(ClusterNode victim) =>
        [.. cluster.Founders.Where(node => node != victim && node != cluster.Leader).TakeLast(Minority)];

    private async Task TearAllAsync(PlannedDamage damage, CancellationToken cancellationToken)
    {
        await EndAsync(cluster.Founders, MachineFaultKind.PowerLoss);
        foreach (ClusterNode node in cluster.Founders)
        {
            if (NewestSegmentOf(node) is { } segment)
            {
                node.Machine.Disk.FlipBit(segment, LastByteOf(node.Machine.Disk, segment) + TornWriteDistance, damage.Ordinal % 8);
            }
        }

        await RestartAsync(cluster.Founders, plan.HeartbeatInterval, cancellationToken);
    }

    private void FlipBit(ClusterNode victim, PlannedDamage damage)
    {
        // Another fault may have restarted the victim while the nodes were stopping.
        victim.Machine.Crash();
        SimulatedDisk disk = victim.Machine.Disk;
        string[] files = [.. disk.Files().Where(file => LastByteOf(disk, file) > 0 && !cluster.IsOfWorkload(file))];
        bool isAnywhere = damage.Kind == DamageKind.AnyFile;
        if ((isAnywhere ? files[damage.Ordinal / Minority % files.Length] : NewestSegmentOf(victim)) is not { } path)
        {
            return;
        }

        int last = LastByteOf(disk, path);
        if (disk.FlipBit(path, isAnywhere ? damage.Ordinal / 8 % (last + 1) : last, damage.Ordinal % 8))
        {
            harness.Probes.Reachable(DamagedProbe);
            victim.Damage.Add(path);
            cluster.Logs.Lose(victim.Id);
        }
    }

    private Task EndAsync(IEnumerable<ClusterNode> nodes, MachineFaultKind end) =>
        Join.AllAsync([.. nodes.Select(node => EndAsync(node, end))]);

    private Task EndAsync(ClusterNode node, MachineFaultKind end)
    {
        if (end == MachineFaultKind.Stop)
        {
            return faults.HoldAndStopAsync(node.Machine);
        }

        _ = faults.Inject(new Fault(end, [node.Machine], Duration: null));
        return Task.CompletedTask;
    }

    private Task RestartAsync(IEnumerable<ClusterNode> nodes, TimeSpan delay, CancellationToken cancellationToken) =>
        faults.RecoverAsync([.. nodes.Select(static node => node.Machine)], delay, cancellationToken);

    /// <summary>Null if the log has been deleted.</summary>
    private static string? NewestSegmentOf(ClusterNode node) =>
        node.Machine.Disk.Files().LastOrDefault(path => path.StartsWith($"{node.Options.LogDirectory}/wal-", StringComparison.Ordinal));

    /// <summary>The offset of the last byte before the preallocated zeros.</summary>
    private static int LastByteOf(SimulatedDisk disk, string path) => Math.Max(0, disk.Peek(path).AsSpan().LastIndexOfAnyExcept((byte)0));
}
