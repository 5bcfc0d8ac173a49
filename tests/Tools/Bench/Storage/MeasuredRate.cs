namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>A contender's rate in each round, and its median allocation per operation.</summary>
internal sealed record MeasuredRate(string Name, IReadOnlyList<double> Rounds, double BytesPerOperation)
{
    public double PerSecond => Median.Of(Rounds);

    public double Least => Rounds.Min();

    public double Most => Rounds.Max();

    public static MeasuredRate Of(string name, IReadOnlyCollection<(double PerSecond, double BytesPerOperation)> rounds) =>
        new(name, [.. rounds.Select(round => round.PerSecond)], Median.Of(rounds.Select(round => round.BytesPerOperation)));

    /// <summary>The median of the per-round ratios to another contender that was measured in the same rounds.</summary>
    public double RatioTo(MeasuredRate other) => Median.Of(Rounds.Zip(other.Rounds, static (mine, its) => mine / its));
}
