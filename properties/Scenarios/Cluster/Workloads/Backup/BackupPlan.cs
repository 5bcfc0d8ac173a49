using SimGraph.Properties.Cluster.Workloads.Backup;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Disk;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Backup;

/// <summary>The settings of the machine that takes and restores backups.</summary>
public sealed record BackupPlan
{
    /// <summary>The random faults of the backup machine's disk.</summary>
    public DiskFaultOptions Disk { get; init; } = DiskFaultOptions.None;

    /// <summary>Longest time between two crashes of the backup machine; zero for no crashes.</summary>
    public TimeSpan CrashPauseMax { get; init; }

    /// <summary>Whether those crashes wait for one of the machine's first flushes, instead of a time.</summary>
    public bool CrashesAtFlushes { get; init; }

    /// <summary>Longest pause between two backup calls.</summary>
    public TimeSpan PauseMax { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Percentage of continuations that follow the log for a while.</summary>
    public int FollowPercent { get; init; } = 50;

    /// <summary>The timeout for a connection and for its handshake while the faults last. A request may take four times as long.</summary>
    public TimeSpan ConnectLimit { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Consecutive failed attempts after which a backup fails while the faults last.</summary>
    public int AttemptsMax { get; init; } = 5;

    /// <summary>Whether the restored members get different priorities, and their logs another folder.</summary>
    public bool RestoresOtherLayout { get; init; }

    /// <summary>The memtable size of restores and test restores. A small one makes them write several tables.</summary>
    public int RestoreMemtableBytes { get; init; } = 4 << 20;

    /// <summary>The size at which a file of entries is closed.</summary>
    public long FileBytesMax { get; init; } = 64L * 1024 * 1024;

    /// <summary>Bytes buffered before they are written to a file.</summary>
    public int BufferBytes { get; init; } = 64 * 1024;

    /// <summary>The number of indexes to which each backup is restored, in addition to its base and its end.</summary>
    public int Indexes { get; init; } = 3;

    /// <summary>The number of flushes after which a power loss interrupts one restore; 0 for none.</summary>
    public int RestoreEndsAt { get; init; }

    /// <summary>Whether a graceful stop takes the place of the power loss at <see cref="RestoreEndsAt"/>.</summary>
    public bool StopsRestore { get; init; }

    /// <summary>The most restores that begin while the faults last, where sweeps can interrupt them.</summary>
    public int RestoresUnderFaults { get; init; }

    /// <summary>The size of the cluster that is restored and started at the end.</summary>
    public int NewMembers { get; init; } = 3;

    /// <summary>Percentage of continuations that find a manifest in the older format, without the cluster UID.</summary>
    public int OldManifestPercent { get; init; }

    /// <summary>Whether the operator creates a new cluster with the same name and tries to continue the backups from it.</summary>
    public bool IsFoundedAgain { get; init; }

    /// <summary>Whether the run also backs up a <see cref="BusyCluster"/>.</summary>
    public bool HasBusyCluster { get; init; }

    /// <summary>Whether the run also backs up a <see cref="RolledBackCluster"/>.</summary>
    public bool HasRolledBackCluster { get; init; }

    /// <summary>The limit of the members. A restore applies entries, so it must evict the same sessions.</summary>
    internal int SessionsMax { get; init; } = new StateMachineOptions().SessionsMax;

    internal StateMachineOptions RestoredState(string folder) =>
        new() { SessionsMax = SessionsMax, Tree = new LsmOptions { Folder = folder, MemtableBytes = RestoreMemtableBytes } };
}
