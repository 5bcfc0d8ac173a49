using SimGraph.Properties.Backup;
using SimGraph.Properties.Fanout;
using SimGraph.Properties.Http;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>All parameters of a cluster run, drawn from its seed or written by hand.</summary>
public sealed record ClusterPlan
{
    internal const int NodesMax = 7;

    /// <summary>The number of initial voters, 1 to 7.</summary>
    [ShrinksToLeast(1)]
    public int Nodes { get; init; } = 3;

    /// <summary>The number of nodes that the operator may add.</summary>
    [ShrinksToLeast]
    public int Spares { get; init; }

    /// <summary>Two bits of priority for each node, from the lowest bits up. 0 makes all nodes equal.</summary>
    public int Priorities { get; init; }

    /// <summary>The drift bound of leases. A negative value disables leases.</summary>
    public int LeaseDriftBoundPartsPerMillion { get; init; } = -1;

    /// <summary>Null means that every write uses the default, which is a quorum.</summary>
    public AcknowledgementPlan? Acknowledgements { get; init; }

    /// <summary>Null means small commands, and the default limit of the log in memory.</summary>
    public SizePlan? Sizes { get; init; }

    /// <summary>The use of discovery. Null means that nodes use the addresses in the membership.</summary>
    public FindingPlan? Finding { get; init; }

    /// <summary>The age at which nodes renew a connection.</summary>
    public TimeSpan ConnectionAgeLimit { get; init; } = TimeSpan.FromHours(1);

    /// <summary>How long a node waits for a connection that it renews to close.</summary>
    public TimeSpan ConnectionRenewalLimit { get; init; } = TimeSpan.FromSeconds(30);

    public int SnapshotChunkBytes { get; init; } = 256 * 1024;

    /// <summary>The duration of the safety phase, in which faults occur.</summary>
    [ShrinksToLeast(1)]
    public TimeSpan SafetyTime { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>The number of steps after which the safety phase ends early; null for no limit.</summary>
    public int? FaultStepsMax { get; init; }

    /// <summary>How long a healed cluster may take to commit again, and then to converge.</summary>
    public TimeSpan LivenessLimit { get; init; } = TimeSpan.FromMinutes(3);

    /// <summary>How long a graceful stop of a node may take, whatever its peers do.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(15);

    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>The size limit of a message to a follower. A single entry is always sent.</summary>
    public int AppendBytesMax { get; init; } = 512 * 1024;

    /// <summary>The number of entries between two flushes of the state.</summary>
    public int FlushEntries { get; init; } = 200;

    /// <summary>How many backups a node serves concurrently.</summary>
    [ShrinksToLeast(1)]
    public int BackupsMax { get; init; } = 2;

    /// <summary>Whether the block cache is disabled, so that every read of a table reaches the disk.</summary>
    public bool ReadsFromDisk { get; init; }

    /// <summary>Whether tables and blocks are so small that a state has many.</summary>
    public bool HasSmallTables { get; init; }

    /// <summary>When the last node boots for the first time. Zero boots it together with the others.</summary>
    public TimeSpan LateJoinAt { get; init; }

    /// <summary>The largest wall-clock offset of a machine, in either direction.</summary>
    public TimeSpan ClockOffsetMax { get; init; }

    /// <summary>The largest drift of a machine's clocks, in either direction.</summary>
    public int ClockDriftPartsPerMillionMax { get; init; }

    /// <summary>Whether a node's monotonic clock stops while its machine is suspended. Leases are unsafe with such a clock.</summary>
    public bool ClocksStopWhileSuspended { get; init; }

    /// <summary>Whether chance points in the code fire.</summary>
    public bool ChancePoints { get; init; }

    /// <summary>The network and its random faults.</summary>
    public NetworkOptions Network { get; init; } = new();

    /// <summary>Whether the nodes recover over links that buffer megabytes, as in front of a tunnel. Needs a limited bandwidth.</summary>
    public bool BuffersLinks { get; init; }

    /// <summary>The random faults of every node's disk.</summary>
    public DiskFaultOptions Disk { get; init; } = DiskFaultOptions.None;

    /// <summary>Scripted faults, in order of time.</summary>
    public IReadOnlyList<PlannedFault> Faults { get; init; } = [];

    /// <summary>Faults that wait for events.</summary>
    public IReadOnlyList<TriggeredFault<MachineFaultKind>> Triggers { get; init; } = [];

    /// <summary>Low limits of queues and connections; null for the defaults.</summary>
    public LimitPlan? Limits { get; init; }

    /// <summary>
    /// Whether nodes restart at another address, without discovery. A restarted node is given the current addresses of the others.
    /// </summary>
    public bool NodesMove { get; init; }

    /// <summary>Scripts that react to the state of the logs, in order of time.</summary>
    public IReadOnlyList<PlannedManeuver> Maneuvers { get; init; } = [];

    /// <summary>Flipped bits in data folders, in order. They need a run without <see cref="OperatorPlan.Changes"/>.</summary>
    public IReadOnlyList<PlannedDamage> Damage { get; init; } = [];

    /// <summary>Further options of nodes and clients.</summary>
    public IReadOnlyList<PlannedOption> Options { get; init; } = [];

    /// <summary>Faults of a minority that outlast the safety phase; null for none.</summary>
    public PlannedOutage? Outage { get; init; }

    /// <summary>The requests during which the members must catch up: those of the outage's majority first, and then all.</summary>
    public RecoveryLoad RecoveryLoad { get; init; }

    /// <summary>Whether the optional workloads write again after the last check, so that the members stop during requests.</summary>
    public bool EndsUnderLoad { get; init; }

    /// <summary>The ordinary clients, which every run has.</summary>
    public ClientPlan Clients { get; init; } = new();

    /// <summary>The operator, who is present only if there are changes or damage.</summary>
    public OperatorPlan Operator { get; init; } = new();

    /// <summary>A further client that sends all kinds of graph operations; null for none.</summary>
    public GraphCommandPlan? GraphCommands { get; init; }

    /// <summary>Read replicas and forwarding clients; null for none.</summary>
    public FanoutPlan? Replicas { get; init; }

    /// <summary>Backups and restores; null for none.</summary>
    public BackupPlan? Backup { get; init; }

    /// <summary>HTTP services and their clients; null for none.</summary>
    public HttpPlan? Http { get; init; }

    /// <summary>The unit of the times of faults: the election timeout, within the range of the nodes' other timeouts.</summary>
    internal TimeSpan FaultPace => TimeSpan.FromMilliseconds(Math.Clamp((long)ElectionTimeout.TotalMilliseconds, 200, 1_000));

    /// <summary>Whether a handover is timed, so that neither the planner nor a sweep may add a fault.</summary>
    internal bool TimesHandover => Maneuvers.Any(static one => one.IsHandover);

    internal bool UsesSecondPort =>
        NodesMove || Operator.Changes.Any(static change => change.Kind is ChangeKind.Move or ChangeKind.MoveToNewDisk);

    /// <summary>A command must cross a healthy network in a fraction of the election timeout, or no leader could replicate it.</summary>
    internal double CommandBytesMax =>
        Network.WindowBytes / (2 * (Network.LatencyBase + Network.LatencyJitter).TotalSeconds) * ElectionTimeout.TotalSeconds / 8;

    /// <summary>Whether the run has no faults at random times. Workloads then add none either, because they could hide a defect.</summary>
    internal bool IsQuiet => Faults.Count == 0;

    /// <summary>The <see cref="Restrictions"/> for which the planner has left something out. The run counts them.</summary>
    internal IReadOnlyList<Exemption> Restricted { get; private init; } = [];

    /// <summary>Notes that the planner has left something out, if the condition holds.</summary>
    internal ClusterPlan Under(Exemption restriction, bool condition = true) =>
        condition ? this with { Restricted = [.. Restricted, restriction] } : this;

    internal ClusterPlan With(IEnumerable<PlannedFault> faults) =>
        this with { Faults = [.. Faults.Concat(faults).OrderBy(static fault => fault.At)] };

    internal ClusterPlan With(IEnumerable<TriggeredFault<MachineFaultKind>> triggers) =>
        this with { Triggers = [.. Triggers, .. triggers] };

    /// <summary>Raises a low limit of connections, so that it admits further clients.</summary>
    internal ClusterPlan Admitting(int clients) => Limits is not { ClientConnections: > 0 } low ? this
        : this with { Limits = low with { ClientConnections = low.ClientConnections + clients } };

    internal bool Sets(string option) => Options.Any(planned => planned.Name == option);
}
