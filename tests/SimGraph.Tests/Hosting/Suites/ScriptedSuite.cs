using System.Collections.Concurrent;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>A test assembly whose results come from a function. It is also the clock: each run takes the time of its tests.</summary>
internal sealed class ScriptedSuite(TestMethod[] tests, Func<TestRun, TestRunResult> script) : TimeProvider, ITestAssembly
{
    private long _ticks;
    private CancellationToken _spinning;

    public static TestRunResult Passed { get; } = new() { Usage = TestUsage.Threads };

    public string Path => "/suite/Shop.Tests.dll";

    public IPlannedScenario Scenario => new ScriptedScenario(Execute) { Spin = Spin };

    /// <summary>A test whose runs end only when they are stopped.</summary>
    public TestMethod? Endless { get; init; }

    /// <summary>Whether the <see cref="Endless"/> test spends its time on loading an assembly.</summary>
    public bool IsLoading { get; init; }

    public List<string> NamedAsSlow { get; } = [];

    public SuiteProgress? LatestOfFirstRuns { get; private set; }

    public TestPlan Plan { get; } = new();

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public ConcurrentQueue<TestRun> Runs { get; } = new();

    public Func<TestMethod, int> Milliseconds { get; init; } = static _ => 10;

    public Func<TestRun, TestRunResult>? InNewProcess { get; init; }

    public static TestMethod Test(string name) => new(name.Split('.')[0], name.Split('.')[1]) { ParallelGroup = name.Split('.')[0] };

    public static TestRunResult Failed(TestMethod test) =>
        Passed with { Verdict = TestVerdict.Failed, Test = test.Name, Signature = "assertion", Message = "Expected 2" };

    public override long GetTimestamp() => Interlocked.Read(ref _ticks);

    /// <summary>No timer fires, so that the speed of the machine decides nothing.</summary>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);

    public int RunsOf(TestMethod test) => Runs.Count(run => run.Tests is [var only] && only == test);

    public SuiteReport Explore(SuiteOptions options) =>
        new SuiteCampaign(this, options with { ShrinkTime = TimeSpan.MaxValue }, this, OnProgress).Run(CancellationToken.None);

    public TestRunResult Run(TestRun run, CancellationToken cancellation) => TestResults.Of(ScriptedScenario.WorldOf(run, Execute(run)))!;

    public TestRunResult Replay(TestRun run, Action<string>? print, long? breakAtStep, CancellationToken cancellation) =>
        TestResults.Of(ScriptedScenario.WorldOf(run, (InNewProcess ?? script)(run)))!;

    private bool Spin(TestRun run, ScenarioRequest request)
    {
        CancellationToken abort = request.Abort;
        request.LoadListener?.Invoke(IsLoading);
        _spinning = run.Tests.Contains(Endless) ? abort : default;
        return run.Tests.Contains(Endless) && abort.WaitHandle.WaitOne();
    }

    // During an endless run, two seconds pass each time that the campaign looks at it.
    private void OnProgress(SuiteProgress progress)
    {
        NamedAsSlow.AddRange(progress.Slow);
        LatestOfFirstRuns = progress.Reached is null ? LatestOfFirstRuns : progress;
        if (_spinning is { CanBeCanceled: true, IsCancellationRequested: false })
        {
            Interlocked.Add(ref _ticks, 2 * TimeSpan.TicksPerSecond);
        }
    }

    private TestRunResult Execute(TestRun run)
    {
        if (run.Tests.Count == 0)
        {
            return new TestRunResult { Found = tests };
        }

        Runs.Enqueue(run);
        Interlocked.Add(ref _ticks, run.Tests.Sum(Milliseconds) * TimeSpan.TicksPerMillisecond);
        return script(run);
    }
}
