using SimGraph.Cluster.Discovery;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Discovery;

/// <summary>All parameters of a discovery run.</summary>
public sealed record DiscoveryPlan
{
    /// <summary>The number of nodes, 3 to 7.</summary>
    public int Nodes { get; init; } = 3;

    /// <summary>The indexes of each node's seeds; the first node has none. A seed keeps its port across restarts.</summary>
    [KeptInShrinking]
    public IReadOnlyList<IReadOnlyList<int>> Seeds { get; init; } = [[], [0], [0]];

    /// <summary>Whether the first node's address comes from DNS instead of the list of seeds.</summary>
    public bool UsesNames { get; init; }

    /// <summary>How long that DNS name resolves to a retired machine.</summary>
    public TimeSpan NameIsOutdatedFor { get; init; }

    /// <summary>Whether a seed, and each of its clones, has its own address among its seeds.</summary>
    public bool SeedsListThemselves { get; init; }

    /// <summary>Whether a table has room only for the nodes, so that a new identity must replace a dead one.</summary>
    public bool HasFullTables { get; init; }

    /// <summary>Whether a node accepts only slightly more connections than it has peers.</summary>
    public bool HasFewConnections { get; init; }

    /// <summary>The duration of the safety phase, in which faults occur.</summary>
    [ShrinksToLeast(1)]
    public TimeSpan SafetyTime { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How long after healing every node must see all others. It allows for two rounds of announcements, a stuck connect and exchange, and
    /// a retransmission.
    /// </summary>
    public TimeSpan LivenessLimit { get; init; } = TimeSpan.FromSeconds(90);

    /// <summary>The time after which a silent member is forgotten.</summary>
    public TimeSpan ExpireAfter { get; init; } = TimeSpan.FromSeconds(40);

    /// <summary>How long a graceful stop may take.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The largest wall-clock offset of a machine.</summary>
    public TimeSpan ClockOffsetMax { get; init; }

    /// <summary>Whether chance points in the code fire.</summary>
    public bool ChancePoints { get; init; }

    /// <summary>The network and its random faults.</summary>
    public NetworkOptions Network { get; init; } = new();

    /// <summary>Scripted faults, in order of time.</summary>
    public IReadOnlyList<DiscoveryFault> Faults { get; init; } = [];

    /// <summary>Further options of the services.</summary>
    public IReadOnlyList<PlannedOption> Options { get; init; } = [];

    /// <summary>Whether programs list the members, wait for one to die, and forget it.</summary>
    public bool HasQueries { get; init; }

    /// <summary>Whether fenced nodes must recover by themselves. Otherwise an operator restarts them, and renames wiped ones.</summary>
    public bool IsUnattended { get; init; }

    /// <summary>Whether nodes keep their ports at a restart. A wiped node may then look like its former process.</summary>
    public bool KeepsAddresses { get; init; }

    internal int MembersMax => HasFullTables ? Nodes : new MemberTableOptions().MembersMax;

    internal MemberTableOptions Table =>
        DiscoveryOptionRanges.Table.Apply(new() { ExpireAfter = ExpireAfter, MembersMax = MembersMax }, Options);
}
