using System.Collections.Concurrent;
using SimGraph.Hosting.Suites;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>A test assembly whose results come from a function. It is also the clock: each run takes the time of its tests.</summary>
internal sealed class ScriptedSuite(TestMethod[] tests, Func<TestRun, TestRunResult> script) : TimeProvider, ITestAssembly
{
    private long _ticks;

    public static TestRunResult Passed { get; } = new() { Usage = TestUsage.Threads };

    public string Path => "/suite/Shop.Tests.dll";

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public ConcurrentQueue<TestRun> Runs { get; } = new();

    public Func<TestMethod, int> Milliseconds { get; init; } = static _ => 10;

    public Func<TestRun, TestRunResult>? InNewProcess { get; init; }

    public static TestMethod Test(string name) => new(name.Split('.')[0], name.Split('.')[1]) { ParallelGroup = name.Split('.')[0] };

    public static TestRunResult Failed(TestMethod test) =>
        Passed with { Verdict = TestVerdict.Failed, Test = test.Name, Signature = "assertion", Message = "Expected 2" };

    public override long GetTimestamp() => Interlocked.Read(ref _ticks);

    /// <summary>Timers never fire, so no result depends on the speed of the machine.</summary>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    public int RunsOf(TestMethod test) => Runs.Count(run => run.Tests is [var only] && only == test);

    public SuiteReport Explore(SuiteOptions options) => new SuiteCampaign(this, options, this).Run(CancellationToken.None);

    public TestRunResult Run(TestRun run, CancellationToken cancellation)
    {
        if (run.Tests.Count == 0)
        {
            return new TestRunResult { Found = tests };
        }

        Runs.Enqueue(run);
        Interlocked.Add(ref _ticks, run.Tests.Sum(Milliseconds) * TimeSpan.TicksPerMillisecond);
        return script(run);
    }

    public TestRunResult Replay(TestRun run, Action<string>? print, long? breakAtStep, CancellationToken cancellation) =>
        (InNewProcess ?? script)(run);
}
