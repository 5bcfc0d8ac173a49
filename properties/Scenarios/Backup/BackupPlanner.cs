using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Backup;

/// <summary>
/// Draws a plan: a cluster with the faults of the cluster scenario but no operator, and a backup machine with its own faults.
/// </summary>
internal sealed class BackupPlanner(PlanChoices choices, string profile)
{
    private static readonly long[] FileSizes = [64L * 1024 * 1024, 1, 500, 5_000];

    private readonly FaultDraws _faults = new(profile, (option, bound) => choices.Draw($"backup.{option}", bound));

    public BackupPlan Draw()
    {
        ClusterPlan cluster = new ClusterPlanner(choices, profile)
            .Draw(static shape => shape with { Nodes = Math.Min(shape.Nodes, 3) }) with { Changes = [], Spares = 0 };

        // With one backup at a time, a leaked slot shows up immediately.
        cluster = Draw("several-at-once", 4) == 1 ? cluster : cluster with { BackupsMax = 1 };
        var plan = new BackupPlan
        {
            Cluster = cluster,
            PauseMax = TimeSpan.FromMilliseconds(20 + Draw("pause-max", 4_000)),
            FollowPercent = Draw("follow", 101),
            FileBytesMax = FileSizes[Draw("file-bytes", FileSizes.Length)],
            BufferBytes = 1 << (2 * Draw("buffer-bytes", 9)),
            Indexes = 1 + Draw("indexes", 3),
            RestoreEndsAt = Draw("restore-ends", 20),
            StopsRestore = Draw("stops-restore", 3) == 1,
            NewMembers = 1 + (2 * Draw("new-members", 2)),
            RestoresOtherLayout = Draw("other-layout", 2) == 1,
            RestoreMemtableBytes = Draw("restore-memtable", 4) == 1 ? 8 << 10 : 4 << 20,
            OldManifestPercent = Draw("old-manifests", 3) == 1 ? 30 : 0,
            IsFoundedAgain = Draw("founded-again", 2) == 1,
            HasBusyCluster = Draw("busy-cluster", 4) == 1,
        };
        return profile == Profiles.Performance ? plan : plan with
        {
            Cluster = new StarvationDraws(profile, Draw).AddTo(cluster with
            {
                Triggers = SiteFaults.Draw(_faults, cluster.SafetyTime),
                Outage = PlannedOutage.Draw(Draw, cluster.ElectionTimeout),
            }),
            ConnectLimit = TimeSpan.FromMilliseconds(2_000 >> (2 * Draw("connect-limit", 4))),
            AttemptsMax = 5 - (2 * Draw("attempts", 3)),
            RestoresUnderFaults = Draw("restores-under-faults", 3),
            CrashPauseMax = TimeSpan.FromMilliseconds(_faults.Enabled("crashes") ? 300 + Draw("crash-pause", 6_000) : 0),
            Disk = DiskFaultOptions.None with
            {
                ReadErrorPartsPerMillion = _faults.Rate("read-error", 50_000),
                WriteErrorPartsPerMillion = _faults.Rate("write-error", 100_000),
                FailedFlushPartsPerMillion = _faults.Rate("failed-flush", 100_000),
                FailedDirectoryFlushPartsPerMillion = _faults.Rate("failed-directory-flush", 100_000),
                MetadataErrorPartsPerMillion = _faults.Rate("metadata-error", 50_000),
                FullPartsPerMillion = _faults.Rate("full", 20_000),
                StallPartsPerMillion = _faults.Rate("stall", 5_000),
            },
        };
    }

    private int Draw(string option, int bound) => choices.Draw($"backup.{option}", bound);
}
