using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Runs several tests together, which all pass alone.</summary>
/// <param name="runsMax">The length of the series.</param>
/// <param name="weight">How likely the tests are to disturb each other.</param>
/// <param name="runAt">Returns the run with a number.</param>
internal sealed class CombinedSeries(long runsMax, double weight, Func<long, TestRun> runAt) : RunSeries(Math.Min(runsMax, int.MaxValue))
{
    protected override double Weight => weight / (Failures.Sum(static failure => failure.Count) >= 10 ? 8 : 1);

    protected override TestRun RunAt(long number) => runAt(number);
}
