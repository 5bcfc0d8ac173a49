namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>
/// The results of one contender: the rate of each round, the latencies of all writes in ascending order, and the CPU time of clients and
/// nodes per write.
/// </summary>
internal sealed record WriteRate(
    string Name, int Clients, IReadOnlyList<double> Rounds, IReadOnlyList<TimeSpan> Latencies, TimeSpan CpuPerWrite)
{
    /// <summary>Acknowledged writes per second: the median of the rounds.</summary>
    public double PerSecond => Median.Of(Rounds);

    /// <summary>The median of the per-round ratios to another contender that was measured in the same rounds.</summary>
    public double RatioTo(WriteRate other) => Median.Of(Rounds.Zip(other.Rounds, static (mine, its) => mine / its));

    /// <summary>The time within which this share of the writes was acknowledged.</summary>
    public TimeSpan Quantile(double share) =>
        Latencies.Count == 0 ? TimeSpan.Zero : Latencies[(int)Math.Min(Latencies.Count - 1, share * Latencies.Count)];
}
