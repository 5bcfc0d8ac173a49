namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>How fast a contender was in each round, and what it allocated for an operation (the median of the rounds).</summary>
internal sealed record MeasuredRate(string Name, IReadOnlyList<double> Rounds, double BytesPerOperation)
{
    public double PerSecond => Median.Of(Rounds);

    public double Least => Rounds.Min();

    public double Most => Rounds.Max();

    public static MeasuredRate Of(string name, IReadOnlyCollection<(double PerSecond, double BytesPerOperation)> rounds) =>
        new(name, [.. rounds.Select(round => round.PerSecond)], Median.Of(rounds.Select(round => round.BytesPerOperation)));

    /// <summary>How many times faster than another that was measured in the same rounds: the median of what the rounds say.</summary>
    public double RatioTo(MeasuredRate other) => Median.Of(Rounds.Zip(other.Rounds, static (mine, its) => mine / its));
}
