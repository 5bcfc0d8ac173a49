using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Repeats the runs in which another series has seen data races, and lets each access overtake the other.</summary>
internal sealed class ReversalSeries : RunSeries
{
    private readonly TestRun[] _runs;

    public ReversalSeries(RunSeries origin)
        : base(0)
    {
        Origin = origin;

        // Switches come first, because a failure that needs a stall is only a warning.
        _runs = [.. RunsOf(stalls: false), .. RunsOf(stalls: true)];
        RunsMax = _runs.Length;
    }

    public RunSeries Origin { get; }

    protected override double Weight => 1;

    protected override bool IsDecided => Failures.Any(static failure => failure.IsError);

    protected override TestRun RunAt(long number) => _runs[number];

    private IEnumerable<TestRun> RunsOf(bool stalls) => Origin.RacingPairs
        .SelectMany(seen => new[]
        {
            seen.Run with { Steering = new(seen.Race.First.Place, seen.Race.Second.Place, stalls) },
            seen.Run with { Steering = new(seen.Race.Second.Place, seen.Race.First.Place, stalls) },
        })
        .DistinctBy(static run => (run.Seed, run.Steering!.Place));
}
