using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>
/// Finds the shortest single stall that fails a test. It repeats the quiet run with a stall at each point that may race with a timer, and
/// bisects where the test fails. The remaining points then get a stall just below the margin so far, so most points cost one run.
/// </summary>
internal sealed class MarginSeries : RunSeries
{
    /// <summary>The longest stall, unless the policy forbids larger margins. A busy machine rarely delays a thread for longer.</summary>
    public static readonly TimeSpan StallMax = TimeSpan.FromMilliseconds(250);

    private const int CheapStepsMax = 2000;

    private readonly Queue<long> _points;

    // In milliseconds: the shortest stall that fails at any point, and while bisecting, the longest that passes at the current one.
    private int _fails;
    private int? _passes;

    public MarginSeries(SoloSeries origin, SuiteOptions options)
        : base(0)
    {
        Origin = origin;
        TestRunResult quiet = origin.Quiet!;

        // A command with few seeds is meant to be short.
        long? pointsMax = quiet.World!.Steps + quiet.Accesses > CheapStepsMax ? options.Seeds / 2 : null;
        _points = new(quiet.TimedPoints.Where((_, index) => pointsMax is null || index < pointsMax));
        _fails = 1 + (int)Math.Max(StallMax.TotalMilliseconds, options.FailOn.Margin?.TotalMilliseconds ?? 0);
        RunsMax = Math.Min(1, _points.Count);
    }

    public SoloSeries Origin { get; }

    protected override double Weight => _passes is not null ? 4 : Origin.Suspicion;

    private int Stall => _passes is { } passes ? (passes + _fails) / 2 : _fails - 1;

    protected override TestRun RunAt(long number) =>
        new([Origin.Test], TestRun.QuietSeed) { Interruptions = [new(_points.Peek(), TimeSpan.FromMilliseconds(Stall))] };

    protected override void Count(TestRun run, TestRunResult result)
    {
        if (result is { IsFailure: true, Verdict: not TestVerdict.Leak })
        {
            base.Count(run, result);
            (_fails, _passes) = (Stall, _passes ?? 0);
        }
        else
        {
            _passes = Stall;
        }

        if (_fails - _passes <= 1)
        {
            _points.Dequeue();
            _passes = null;
        }

        if (_points.Count > 0 && _fails > 1)
        {
            RunsMax++;
        }
    }
}
