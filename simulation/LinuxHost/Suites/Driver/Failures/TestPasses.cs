using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Suites.Driver.Failures;

/// <summary>Reduces a failing run of tests to the tests, faults, interruptions and choices that it needs. It runs only once.</summary>
internal sealed class TestPasses : IShrinkPasses
{
    // A test that hangs is recognized only after many steps.
    private const long StepsMin = 10_000_000;
    private const int StepsFactor = 4;
    private const ulong SeedsPerChoice = 6;
    private const ulong SeedsForSwitches = 24;

    private static readonly TestChoice[] OfMachine =
        [TestChoice.TimeZone, TestChoice.Culture, TestChoice.Date, TestChoice.Memory, TestChoice.Pool, TestChoice.Timers];

    // Even the run with seed 0 has to make these choices, so they can be the cause of its failure.
    private static readonly TestChoice[] Arbitrary = [TestChoice.Randomness, TestChoice.HashOrder, TestChoice.Order];

    private ShrinkLoop _loop = null!;

    public bool StartsProcesses => true;

    /// <summary>The choices of the seed that the failure is known to need.</summary>
    public IReadOnlyList<TestChoice> Needed { get; private set; } = [];

    private TestRun Smallest => TestPlan.RunOf((TestPlan)HostedPasses.PlanOf(_loop));

    private IReadOnlyList<Interruption> Kept => Smallest.Interruptions!;

    private TestRunResult Failure => TestResults.Of(_loop.First.Result)!;

    public long StepsMax(ShrinkLoop loop) => Math.Max(StepsMin, loop.First.Result.Steps * StepsFactor);

    // The run may not have reached every point.
    public FailingCase Settle(FailingCase accepted, ScenarioOutcome outcome) =>
        accepted with { Plan = (TestPlan)accepted.Plan with { Interruptions = TestResults.Of(outcome.Result)!.Interruptions } };

    public void Apply(ShrinkLoop loop)
    {
        _loop = loop;
        RemoveTests();
        loop.Repeat(() => loop.With(CaseEdits.WithoutFaults(HostedPasses.PlanOf(loop))));
        loop.Repeat(() => loop.With(CaseEdits.WithRoundFaults(HostedPasses.PlanOf(loop))));
        Needed = Reduce();
    }

    private static bool IsStall(Interruption interruption) => interruption.Stall > TimeSpan.Zero;

    private static Interruption AsSwitch(Interruption interruption) => interruption with { Stall = TimeSpan.Zero };

    // Only runs that vary the order of tests have more than two. They use seed 0, so the same command also repeats a shorter order.
    private void RemoveTests()
    {
        Halving.Reduce(Smallest.Tests, Attempt, () => Smallest is { IsParallel: false, Seed: TestRun.QuietSeed } && _loop.CanContinue);

        IReadOnlyList<TestMethod>? Attempt(IReadOnlyList<TestMethod> fewer)
        {
            TestMethod[] kept = [.. Smallest.Tests.Where(test => fewer.Contains(test) || test.Name == Failure.Test)];
            return kept.Length < Smallest.Tests.Count && Try(Smallest with { Tests = kept }) ? kept : null;
        }
    }

    private List<TestChoice> Reduce()
    {
        // Whether the failure needs a stall decides its severity. So that is tried first, in case the limit of runs ends the shrinking.
        if (Kept.Count > 0 && !Try([]) && Kept.Any(IsStall) && !Try([.. Kept.Select(AsSwitch)]))
        {
            // Switches cannot replace the stalls. Try the stalls alone, and if they do not suffice, the other interruptions alone.
            bool hasOthers = !Kept.All(IsStall);
            if (hasOthers && !Try([.. Kept.Where(IsStall)]))
            {
                Try([.. Kept.Where(static one => !IsStall(one))]);
            }
        }

        RemoveInterruptions();
        int count = Kept.Count;
        List<TestChoice> needed = Smallest.Seed == TestRun.QuietSeed ? [] : QuietenChoices();
        if (count == 0 && needed is [TestChoice.Order] && ReplaceOrderWithSwitches())
        {
            (count, needed) = (Kept.Count, []);
        }

        if (count > 1 && !needed.Contains(TestChoice.Order))
        {
            RemoveInterruptions();
        }

        foreach (Interruption stall in Kept.Where(IsStall).ToArray())
        {
            Shorten(stall);
        }

        // Other choices can move the points of the interruptions, so the failure may need them for that reason alone.
        return Kept.Count > 0
            ? needed.FindAll(static choice => choice is TestChoice.Date or TestChoice.Memory or TestChoice.TimeZone or TestChoice.Culture)
            : needed.Count > 0 || Smallest.Faults.Count > 0 || Failure.Verdict == TestVerdict.Leak ? needed
            : [.. Arbitrary.Where(CanAvoidFailure).Take(1)];
    }

    // A different order of ready work has no source line to show. So this looks for a seed that causes the same failure by thread switches
    // alone.
    private bool ReplaceOrderWithSwitches()
    {
        for (ulong seed = 1; seed <= SeedsForSwitches; seed++)
        {
            TestRun run = Smallest with { Seed = seed, Quiet = TestChoice.All, Interruptions = null };
            if (Observe(run) is { } outcome && _loop.IsSame(outcome) && TestResults.Of(outcome.Result)!.Interruptions is [_, ..] occurred
                && Try(run with { Interruptions = [.. occurred.Select(AsSwitch)] }))
            {
                return true;
            }
        }

        return false;
    }

    // For a failure of the quiet run: whether the test passes when only this choice is made differently.
    private bool CanAvoidFailure(TestChoice choice)
    {
        for (ulong seed = 1; seed <= SeedsPerChoice; seed++)
        {
            TestRun quiet = Smallest with { Seed = seed, Quiet = TestChoice.All };
            if (TestResults.Of(Observe(quiet with { Quiet = TestChoice.All & ~choice })?.Result) is { Verdict: TestVerdict.Passed })
            {
                return Observe(quiet) is { } control && _loop.IsSame(control);
            }
        }

        return false;
    }

    private void RemoveInterruptions() => Halving.Reduce(Kept, fewer => Try(fewer) ? Kept : null, () => _loop.CanContinue);

    private List<TestChoice> QuietenChoices()
    {
        List<TestChoice> needed = [];
        foreach (TestChoice choice in OfMachine.Concat(Arbitrary).Where(choice => !Smallest.IsQuiet(choice)))
        {
            TestRun quieter = Smallest with { Quiet = Smallest.Quiet | choice };
            bool isUnused = OfMachine.Contains(choice) && TestEnvironment.Of(quieter) == TestEnvironment.Of(Smallest);
            if (!isUnused && _loop.CanContinue && !Try(quieter))
            {
                needed.Add(choice);
            }
        }

        return needed;
    }

    // Bisects in whole milliseconds, after trying a switch in place of the stall.
    private void Shorten(Interruption stall)
    {
        int fails = (int)Math.Ceiling(stall.Stall.TotalMilliseconds);
        for (int passes = -1, tried = 0; fails - passes > 1; tried = (passes + fails) / 2)
        {
            TimeSpan length = TimeSpan.FromMilliseconds(tried);
            bool stillFails = Try([.. Kept.Select(one => one.Point == stall.Point ? one with { Stall = length } : one)]);
            (passes, fails) = stillFails ? (passes, tried) : (tried, fails);
        }
    }

    private bool Try(IReadOnlyList<Interruption> interruptions) => Try(Smallest with { Interruptions = interruptions });

    private bool Try(TestRun run) => _loop.Try(CaseOf(run));

    private ScenarioOutcome? Observe(TestRun run) => _loop.Observe(CaseOf(run));

    private FailingCase CaseOf(TestRun run) => TestPlan.CaseOf((TestPlan)HostedPasses.PlanOf(_loop), run);
}
