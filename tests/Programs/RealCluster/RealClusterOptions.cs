namespace SimGraph.RealCluster;

internal sealed record RealClusterOptions
{
    public int Nodes { get; init; } = 3;

    public int Kills { get; init; } = 200;

    /// <summary>
    /// Whether a final round injects faults that need an operator: a failing disk, duplicate starts, a wiped disk and new addresses.
    /// Requires strace.
    /// </summary>
    public bool Repairs { get; init; }

    /// <summary>The history is checked after each round of this many kills.</summary>
    public int KillsPerRound { get; init; } = 10;

    /// <summary>After its faults, a round continues until it has this many acknowledged writes and this many answered reads.</summary>
    public int AnswersPerRoundMin { get; init; }

    public int Clients { get; init; } = 6;

    /// <summary>
    /// Determines the fault script and the clients' operations. A real kernel schedules the processes, so the same seed gives the same
    /// script but not the same run.
    /// </summary>
    public int Seed { get; init; } = 1;

    /// <summary>The servers' election timeout. The heartbeat interval is a fifth of it.</summary>
    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromMilliseconds(1000);

    /// <summary>Longest pause of a client between two operations.</summary>
    public TimeSpan ThinkTimeMax { get; init; } = TimeSpan.FromMilliseconds(30);

    /// <summary>Limits the operations on one register or counter, to keep the linearizability check tractable.</summary>
    public int OperationsPerKeyMax { get; init; } = 200;

    /// <summary>How long the cluster may take to acknowledge a write after all faults have ended.</summary>
    public TimeSpan RecoveryTimeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>How long the check of one round may take.</summary>
    public TimeSpan CheckTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How long a server may take to stop after SIGTERM.</summary>
    public TimeSpan StopTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>The parent of the run's folder.</summary>
    public string Folder { get; init; } = Path.GetTempPath();

    public void Validate()
    {
        Require(Nodes is >= 3 and <= 9, $"3 to 9 nodes are required, not {Nodes}: fewer do not survive a kill");
        Require(Kills >= (Repairs ? 0 : 1) && KillsPerRound >= 1, "at least one kill is required, in total and per round");
        Require(!Repairs || Nodes == 3, "repairs are made on 3 nodes");
        Require(Clients is >= 1 and <= 64, $"1 to 64 clients are required, not {Clients}");
        Require(ElectionTimeout >= TimeSpan.FromMilliseconds(50), "the election time-out is below 50 ms");
        Require(ThinkTimeMax >= TimeSpan.Zero, "the think time is negative");
        Require(OperationsPerKeyMax >= 1, "at least one operation per key is required");
        Require(RecoveryTimeout > TimeSpan.Zero && CheckTimeout > TimeSpan.Zero && StopTimeout > TimeSpan.Zero, "limits are positive");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException(message);
        }
    }
}
