using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Search.Jobs;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Runs one test alone: first with the quiet seed, and then with others if the test can vary.</summary>
internal sealed class SoloSeries(TestMethod test, SuiteOptions options, TestMemory memory)
    : RunSeries(Math.Min(options.Seeds ?? int.MaxValue, int.MaxValue - 1) + 1)
{
    /// <summary>This many failures estimate a rate to within a third.</summary>
    private const int FailuresEnough = 10;

    private const int RunsForEstimate = 32;
    private const int YieldWeight = 8;
    private const int BehaviorsMax = 4096;

    private readonly HashSet<ulong> _behaviors = [];

    /// <summary>A moving average of the share of runs with a new behavior.</summary>
    private double _novelty = 1;

    private bool _hasFailed;

    public TestMethod Test => test;

    /// <summary>The result of its quiet run; until that has completed, null or its part of a <see cref="SharedSeries"/>.</summary>
    public TestRunResult? Quiet { get; private set; }

    /// <summary>The tests after which it has passed in a <see cref="SharedSeries"/>; null if it has not.</summary>
    public IReadOnlyList<TestMethod>? Predecessors { get; private set; }

    public TestRun QuietRun => new([test], TestRun.QuietSeed) { Job = options.InjectsFaults ? new ObserveJob() : null };

    public bool AlwaysFails { get => field && Runs > 0; private set; } = true;

    /// <summary>Whether it has passed in a time zone or culture that a seed has chosen.</summary>
    public bool PassesAbroad { get; private set; }

    public TestMemory Memory => memory;

    /// <summary>How much more time it gets because it has been flaky in earlier campaigns.</summary>
    public double Suspicion => 1 + (YieldWeight * memory.Yield);

    protected override bool IsDecided => Quiet is not null
        && (Quiet is { Usage: TestUsage.None } or { Verdict: TestVerdict.Skipped or TestVerdict.NotSimulated }
            || (AlwaysFails ? Runs >= RunsForEstimate
                : Failures.Any(static failure => failure is { IsError: true, Count: >= FailuresEnough })));

    // A test that has failed comes first until its rank and its rate are roughly known, and last afterwards. Random values do not
    // show in the behavior, so no test drops to zero. A leak does not count, because it hides no other failure.
    protected override double Weight =>
        !_hasFailed ? (0.2 + _novelty) * WeightOf(Quiet!.Usage) * Suspicion : Runs < RunsForEstimate ? 16 : 0.2;

    public void PassAfter(IReadOnlyList<TestMethod> others, TestRunResult result) => (Predecessors, Quiet) = (others, result);

    public TestMemory MemoryAfter(long campaign)
    {
        if (Quiet is null)
        {
            return IsSlow ? memory with { IsSlow = true, Cost = Cost > memory.Cost ? Cost : memory.Cost, Campaign = campaign } : memory;
        }

        bool isFlaky = !AlwaysFails && Failures.Any(static failure => failure.Result.Verdict != TestVerdict.Leak);
        bool isStillSlow = memory.IsSlow && Cost > memory.Cost / 2;
        return new TestMemory { Cost = Cost, IsSlow = isStillSlow, Yield = isFlaky ? 1 : memory.Yield / 2, Campaign = campaign };
    }

    protected override TestRun RunAt(long number) =>
        number == 0 ? QuietRun : new([test], unchecked(Math.Max(1, options.FromSeed) + (ulong)number - 1));

    protected override void Count(TestRun run, TestRunResult result)
    {
        base.Count(run, result);
        Quiet = Runs == 1 ? result : Quiet;
        _hasFailed |= result is { IsFailure: true, Verdict: not TestVerdict.Leak };

        // Every seed has the faults of a script, so a failure under them is a finding even if no seed passes.
        AlwaysFails &= !result.HasFaults;

        // A test that passes only in a certain zone or culture is not flaky.
        AlwaysFails &= FailureTally.IsVisible(result.Verdict) || (Runs > 1 && result.Verdict == TestVerdict.NotSimulated)
            || TestEnvironment.Of(run).IsAbroad;
        PassesAbroad |= result.Verdict == TestVerdict.Passed && TestEnvironment.Of(run).IsAbroad;
        bool isNew = _behaviors.Count < BehaviorsMax ? _behaviors.Add(result.Behavior) : !_behaviors.Contains(result.Behavior);
        _novelty += ((isNew ? 1 : 0) - _novelty) / Math.Min(Runs, 16);
    }

    // Threads have the most ways to differ. Most tests that hash a string do not depend on the order.
    private static double WeightOf(TestUsage usage) => usage.HasFlag(TestUsage.Threads) ? 1 : usage == TestUsage.HashOrder ? 0.1 : 0.4;
}
