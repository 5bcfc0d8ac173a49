using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>The clients whose history must be linearizable. The clients of other workloads start from the same time limits.</summary>
public sealed record ClientPlan
{
    /// <summary>The number of clients, 1 to 64.</summary>
    [ShrinksToLeast(1)]
    public int Count { get; init; } = 3;

    /// <summary>How many clients run in one process. They share its connections if <see cref="SharesConnections"/> is set.</summary>
    [ShrinksToLeast(1)]
    public int PerProcess { get; init; } = 1;

    /// <summary>Whether clients write through <see cref="Replication.Client.SharedConnections"/>.</summary>
    public bool SharesConnections { get; init; }

    /// <summary>How many operations each client runs during the faults, not counting its setup.</summary>
    [ShrinksToLeast]
    public int OperationsMax { get; init; } = int.MaxValue;

    /// <summary>The longest pause of a client between two operations.</summary>
    public TimeSpan ThinkTimeMax { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>The share of operations that only read.</summary>
    public int ReadPercent { get; init; } = 30;

    /// <summary>The share of reads that use the lease.</summary>
    public int LeaseReadPercent { get; init; }

    /// <summary>The number of clients that only read after their setup. They stay with a former leader as long as it responds.</summary>
    public int Readers { get; init; }

    /// <summary>The number of counters that all clients increment.</summary>
    [ShrinksToLeast(1)]
    public int Counters { get; init; } = 2;

    /// <summary>How much data the first client writes during its setup, so that snapshots are large.</summary>
    [ShrinksToLeast]
    public int InitialStateBytes { get; init; }

    /// <summary>Whether the nodes keep only one session for each client, and short-lived clients evict them.</summary>
    public bool EvictsSessions { get; init; }

    /// <summary>How long a client retries an operation before it reports an unknown outcome.</summary>
    public TimeSpan OperationLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a client waits for a response before it tries another node, in percent of the election timeout.</summary>
    public int RequestLimitPercent { get; init; } = 400;

    /// <summary>The age at which clients renew a connection.</summary>
    public TimeSpan ConnectionAgeLimit { get; init; } = TimeSpan.FromMinutes(30);
}
