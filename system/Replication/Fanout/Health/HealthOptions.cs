namespace SimGraph.Replication.Fanout.Health;

/// <summary>Thresholds at which a read replica counts as degraded or unhealthy. All times are measured on the publisher's clock.</summary>
public sealed record HealthOptions
{
    /// <summary>A replica is degraded when its oldest missing entry is older than this. Default 10 s.</summary>
    public TimeSpan LagMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A replica is degraded when it lags by more entries than this. Default 1,000.</summary>
    public ulong IndexesBehindMax { get; init; } = 1000;

    /// <summary>A replica is degraded when its last report is older than this. Default 5 s.</summary>
    public TimeSpan ReportLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>A replica is unhealthy when its last report is older than this. Default 30 s.</summary>
    public TimeSpan SilenceLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Maximum number of tracked replicas; beyond it, the longest-silent one is evicted. Default 64.</summary>
    public int ReplicasMax { get; init; } = 64;

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option and the allowed values.</exception>
    public void Validate()
    {
        Require(LagMax > TimeSpan.Zero, $"{nameof(LagMax)} is {LagMax}, it must be positive");
        Require(IndexesBehindMax >= 1, $"{nameof(IndexesBehindMax)} is 0, it must be at least 1");
        Require(ReportLimit > TimeSpan.Zero, $"{nameof(ReportLimit)} is {ReportLimit}, it must be positive");
        Require(SilenceLimit > ReportLimit, $"{nameof(SilenceLimit)} is {SilenceLimit}, it must be above {nameof(ReportLimit)}");
        Require(ReplicasMax is >= 1 and <= 10_000, $"{nameof(ReplicasMax)} is {ReplicasMax}, it must be between 1 and 10000");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"health options: {message}");
        }
    }
}
