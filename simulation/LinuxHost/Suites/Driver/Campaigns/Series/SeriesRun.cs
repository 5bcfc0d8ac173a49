using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>The next run of a series. A worker executes it, and the campaign's own thread can stop it.</summary>
internal sealed class SeriesRun(RunSeries series, SeriesShare? share, TimeProvider clock) : IDisposable
{
    private readonly (long Number, TestRun Tests) _run = series.Start();
    private readonly long _start = clock.GetTimestamp();
    private readonly CancellationTokenSource _stop = new();
    private long _loadedAt = clock.GetTimestamp();
    private volatile bool _isLoading;
    private volatile bool _hasStopped;

    public RunSeries Series => series;

    public SeriesShare? Share => share;

    public bool IsTrial => series is RequestSeries or SimultaneousSeries or GeneratedTests;

    public long Number => _run.Number;

    public TestRun Tests => _run.Tests;

    /// <summary>Returns the <see cref="WarmAge"/> at which it is set aside; null for none.</summary>
    public Func<TimeSpan?> TimeLimit { get; set; } = static () => null;

    public TimeSpan Age => clock.GetElapsedTime(_start);

    /// <summary>The time since it last loaded an assembly. Until then it warms up its process, which the next test would repeat.</summary>
    public TimeSpan WarmAge => _isLoading ? TimeSpan.Zero : clock.GetElapsedTime(Volatile.Read(ref _loadedAt));

    /// <summary>The time of the first execution. A series is not charged for a repetition.</summary>
    public TimeSpan? Elapsed { get; private set; }

    /// <summary>
    /// Its time so far: positive for a trial, and otherwise negative. The sum shows which of the two kinds has had more time.
    /// </summary>
    public TimeSpan SignedTime => (Elapsed ?? Age) * (IsTrial ? 1 : -1);

    /// <summary>Whether it has ended without a result.</summary>
    public bool HasStopped => _hasStopped;

    public bool IsStopRequested => _stop.IsCancellationRequested;

    public void Stop() => _stop.Cancel();

    /// <summary>Whether its result is a failure of its test or its request.</summary>
    public bool ShowsFailure(TestRunResult result) => series switch
    {
        RequestSeries => result.Verdict == TestVerdict.Request,
        GeneratedTests => false,
        _ => result is { IsFailure: true, Verdict: not TestVerdict.ServerError },
    };

    public ScenarioOutcome Execute(IPlannedScenario scenario, ScenarioRequest request, object plan)
    {
        ScenarioOutcome outcome;
        using (request.Abort.Register(Stop))
        {
            outcome = scenario.Run(request with { Seed = Tests.Seed, Abort = _stop.Token, LoadListener = OnLoad }, plan);
        }

        if (Elapsed is null)
        {
            Elapsed = Age;
            _hasStopped = outcome.Result.Stopped;
        }

        return outcome;
    }

    public void Dispose() => _stop.Dispose();

    private void OnLoad(bool begins)
    {
        Volatile.Write(ref _loadedAt, clock.GetTimestamp());
        _isLoading = begins;
    }
}
