using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Disk;

/// <summary>The latency of one kind of operation: uniform around a mean, with occasional slow operations up to the tail.</summary>
/// <param name="Min">The minimum latency; not negative.</param>
/// <param name="Mean">
/// The mean latency of an ordinary operation; at least <paramref name="Min"/>. Ordinary operations take at most twice the mean.
/// </param>
/// <param name="Tail">The maximum latency of a slow operation; at least <paramref name="Mean"/>.</param>
/// <param name="SlowPartsPerMillion">The probability that an operation is slow.</param>
public sealed record DiskLatency(
    [property: KeptInShrinking] TimeSpan Min, [property: KeptInShrinking] TimeSpan Mean, [property: KeptInShrinking] TimeSpan Tail,
    int SlowPartsPerMillion = 0)
{
    private static readonly TimeSpan LongestTime = TimeSpan.FromMinutes(1);

    /// <summary>Creates a latency that is uniform around a mean, with no slow operations.</summary>
    public static DiskLatency Around(TimeSpan mean) => new(mean / 2, mean, mean * 2);

    internal uint OrdinarySpread => (uint)(2 * (Mean - Min).Ticks) + 1;

    internal uint SlowSpread => (uint)(Tail - Mean).Ticks + 1;

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Min, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(Mean, Min);
        ArgumentOutOfRangeException.ThrowIfLessThan(Tail, Mean);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Tail, LongestTime);
        ArgumentOutOfRangeException.ThrowIfNegative(SlowPartsPerMillion);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(SlowPartsPerMillion, 1_000_000);
    }
}
