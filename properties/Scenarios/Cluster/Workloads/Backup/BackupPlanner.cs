using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Workloads.Backup;

/// <summary>Draws the plan of the backup machine, which has its own faults.</summary>
internal sealed class BackupPlanner(ClusterPlanner planner)
{
    private static readonly long[] FileSizes = [64L * 1024 * 1024, 1, 500, 5_000];

    private readonly FaultDraws _faults = new(planner.Profile, (option, bound) => planner.Draw($"backup.{option}", bound));

    /// <summary>Draws the plan of the preset.</summary>
    public ClusterPlan Draw()
    {
        ClusterPlan cluster = planner.Draw(nodesMax: 3, waitsLong: true);

        // A backup is a long transfer, so every run draws faults of the network.
        cluster = planner.HasFaults ? new FaultSources(planner).AddNetwork(cluster) : cluster;
        ClusterPlan plan = WorkloadKinds.MakeRoom(AddTo(cluster), BackupWorkload.Kind);
        return planner.HasFaults && Draw("outage", 2) == 1 ? PlannedOutage.AddTo(plan, Draw) : plan;
    }

    /// <summary>With one backup at a time, a leaked slot shows up immediately.</summary>
    public ClusterPlan AddTo(ClusterPlan cluster) => cluster with
    {
        BackupsMax = Draw("several-at-once", 4) == 1 ? cluster.BackupsMax : 1,
        Backup = DrawBackups((int)cluster.SafetyTime.TotalMilliseconds / 4),
    };

    private BackupPlan DrawBackups(int pauseMillisecondsMax)
    {
        var plan = new BackupPlan
        {
            PauseMax = TimeSpan.FromMilliseconds(20 + Draw("pause-max", pauseMillisecondsMax)),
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
            HasRolledBackCluster = Draw("rolled-back-cluster", 2) == 1,
            HasBusyCluster = Draw("busy-cluster", 4) == 1,
        };
        return !planner.HasFaults ? plan : plan with
        {
            ConnectLimit = TimeSpan.FromMilliseconds(2_000 >> (2 * Draw("connect-limit", 4))),
            AttemptsMax = 5 - (2 * Draw("attempts", 3)),
            RestoresUnderFaults = Draw("restores-under-faults", 3),
            CrashPauseMax = TimeSpan.FromMilliseconds(_faults.Enabled("crashes") ? 300 + Draw("crash-pause", 2 * pauseMillisecondsMax) : 0),
            CrashesAtFlushes = Draw("crashes-at-flushes", 2) == 1,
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

    private int Draw(string option, int bound) => planner.Draw($"backup.{option}", bound);
}
