using SimGraph.Properties.Cluster.Workloads.Replicas;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Fanout;

/// <summary>The settings of publishers, read replicas and their writers.</summary>
public sealed record FanoutPlan
{
    [ShrinksToLeast(1)]
    public int Replicas { get; init; } = 2;

    /// <summary>Whether the last replica is in another data centre: it binds, and the members connect out to it.</summary>
    public bool OtherCentre { get; init; }

    /// <summary>
    /// Whether a firewall refuses the members' connections to the other data centre, even after everything else has healed. The replica
    /// there must then keep up through its reports alone.
    /// </summary>
    public bool CentreIsBlocked { get; init; }

    /// <summary>Faults of one replica that continue after all others have healed. The other machines must still make progress.</summary>
    public LastingFaults? Outage { get; init; }

    /// <summary>Selects the replica that has the <see cref="Outage"/>.</summary>
    public int OutageOrdinal { get; init; }

    public FanoutLimits Limits { get; init; } = new();

    /// <summary>Whether each forwarding client is shared by two writers.</summary>
    public bool SharesForwarders { get; init; }

    /// <summary>Whether the first of three members does not accept forwarded writes.</summary>
    public bool FirstRefusesForwards { get; init; }

    /// <summary>Whether every replica also subscribes to a newer version's publisher, whose entries it cannot apply.</summary>
    public bool Stranger { get; init; }

    /// <summary>Whether every connecting replica is also configured with a member of another cluster, which it must ignore.</summary>
    public bool Foreigner { get; init; }

    /// <summary>Whether the run ends with a <see cref="ReplacedCluster"/>.</summary>
    public bool ReplacesCluster { get; init; }

    /// <summary>
    /// The time from which name resolution hangs until everything heals; zero for never. Applies only with <see
    /// cref="NetworkOptions.ResolvesNames"/>.
    /// </summary>
    public TimeSpan NamesSilentFrom { get; init; }

    [ShrinksToLeast]
    public int Writers { get; init; } = 1;

    [ShrinksToLeast]
    public int Forwarders { get; init; } = 1;

    /// <summary>When the last replica boots for the first time.</summary>
    public TimeSpan LateReplicaAt { get; init; }

    public TimeSpan ThinkTimeMax { get; init; } = TimeSpan.FromMilliseconds(50);

    public TimeSpan ReportInterval { get; init; } = TimeSpan.FromMilliseconds(500);

    public TimeSpan ReplyLimit { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>High-water mark of every socket.</summary>
    public int Mark { get; init; } = 1000;

    public int QueueMax { get; init; } = 1000;

    public int InboxMax { get; init; } = 256;

    public int PendingMax { get; init; } = 4096;

    public int CatchUpBytes { get; init; } = 512 * 1024;

    public int ChunkBytes { get; init; } = 4096;

    /// <summary>Whether the members keep one session fewer than there are writers, so that the writers evict each other.</summary>
    public bool EvictsSessions { get; init; }

    /// <summary>Additional nodes that each writer creates, to make state transfers slow.</summary>
    public int Companions { get; init; }

    /// <summary>Percentage of writes that are cancelled within <see cref="ReplyLimit"/>.</summary>
    public int ImpatiencePercent { get; init; }

    public ulong IndexesBehindMax { get; init; } = 1000;

    /// <summary>Whether the first host that a member's name resolves to refuses connections. Otherwise it does not respond.</summary>
    public bool FirstHostRefuses { get; init; }
}
