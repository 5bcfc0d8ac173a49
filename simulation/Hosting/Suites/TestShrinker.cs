using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Suites;

/// <summary>Reduces a failing run to the interruptions and choices that the failure needs, and explains it.</summary>
internal sealed class TestShrinker
{
    private const ulong SeedsPerChoice = 6;
    private const ulong SeedsForSwitches = 24;

    private static readonly TestChoice[] OfMachine = [TestChoice.Date, TestChoice.Memory, TestChoice.Pool, TestChoice.Timers];

    // A quiet run has to make these choices too, so it can fail because of them.
    private static readonly TestChoice[] Arbitrary = [TestChoice.Randomness, TestChoice.HashOrder, TestChoice.Order];

    private readonly ITestAssembly _assembly;
    private readonly TestRunResult _failure;
    private readonly CancellationToken _cancellation;
    private TestRun _smallest;
    private int _runsLeft;

    private TestShrinker(ITestAssembly assembly, TestFinding finding, int runsMax, CancellationToken cancellation)
    {
        (_assembly, _failure, _runsLeft, _cancellation) = (assembly, finding.Result, runsMax, cancellation);
        _smallest = finding.Run with { Interruptions = finding.Result.Interruptions, IsDescribed = false };
    }

    private IReadOnlyList<Interruption> Kept => _smallest.Interruptions!;

    /// <summary>Returns the finding with its rank, its margin, and the described result of the smallest run.</summary>
    /// <param name="assembly">Executes the runs.</param>
    /// <param name="finding">The failure. Its <see cref="TestFinding.Run"/> is kept, because a seed is all that a user must type.</param>
    /// <param name="runsMax">The number of runs after which the smallest run so far is described.</param>
    /// <param name="cancellation">Ends the current run.</param>
    public static TestFinding Shrink(ITestAssembly assembly, TestFinding finding, int runsMax, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(runsMax);
        var shrinker = new TestShrinker(assembly, finding, runsMax, cancellation);
        bool isFlaky = finding.Rank is FindingRank.Error or FindingRank.Warning;
        List<TestChoice> needed = isFlaky ? shrinker.Reduce() : [];
        TestRunResult described = assembly.Run(shrinker._smallest with { IsDescribed = true }, cancellation);
        if (!shrinker.IsSame(described))
        {
            // The failure does not repeat, so the smaller runs say nothing about it.
            return finding;
        }

        TestEnvironment environment = TestEnvironment.Of(shrinker._smallest);
        TimeSpan? margin = shrinker.Kept.Where(IsStall).Max(static stall => (TimeSpan?)stall.Stall);
        bool isWarning = margin is not null || needed.Contains(TestChoice.Memory) || described.Verdict == TestVerdict.Leak;
        return finding with
        {
            Rank = !isFlaky ? finding.Rank : isWarning ? FindingRank.Warning : FindingRank.Error,
            Margin = isFlaky ? margin : null,
            Smallest = shrinker._smallest,
            Result = described with { Explanation = [.. described.Explanation, .. needed.Select(environment.Describe)] },
        };
    }

    private static bool IsStall(Interruption interruption) => interruption.Stall > TimeSpan.Zero;

    private static Interruption AsSwitch(Interruption interruption) => interruption with { Stall = TimeSpan.Zero };

    /// <summary>Returns the choices of the seed that the failure is known to need.</summary>
    private List<TestChoice> Reduce()
    {
        // The rank comes first, in case the runs are not enough for the rest.
        if (Kept.Count > 0 && !Try([]) && Kept.Any(IsStall) && !Try([.. Kept.Select(AsSwitch)]))
        {
            _ = Kept.All(IsStall) || Try([.. Kept.Where(IsStall)]) || Try([.. Kept.Where(static one => !IsStall(one))]);
        }

        RemoveInterruptions();
        int count = Kept.Count;
        List<TestChoice> needed = _smallest.Seed == TestRun.QuietSeed ? [] : QuietenChoices();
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
        return Kept.Count > 0 ? needed.FindAll(static choice => choice is TestChoice.Date or TestChoice.Memory)
            : needed.Count > 0 || _failure.Verdict == TestVerdict.Leak ? needed
            : [.. Arbitrary.Where(CanAvoidFailure).Take(1)];
    }

    // An order has no source lines. So this looks for a seed whose switches cause the same failure in the quiet order.
    private bool ReplaceOrderWithSwitches()
    {
        for (ulong seed = 1; seed <= SeedsForSwitches; seed++)
        {
            TestRun run = _smallest with { Seed = seed, Quiet = TestChoice.All, Interruptions = null };
            if (Run(run) is { Interruptions: [_, ..] occurred } result && IsSame(result)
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
            TestRun quiet = _smallest with { Seed = seed, Quiet = TestChoice.All };
            if (Run(quiet with { Quiet = TestChoice.All & ~choice }) is { Verdict: TestVerdict.Passed })
            {
                return Run(quiet) is { } control && IsSame(control);
            }
        }

        return false;
    }

    private void RemoveInterruptions() => Halving.Reduce(Kept, fewer => Try(fewer) ? Kept : null, () => _runsLeft > 0);

    private List<TestChoice> QuietenChoices()
    {
        List<TestChoice> needed = [];
        foreach (TestChoice choice in OfMachine.Concat(Arbitrary))
        {
            TestRun quieter = _smallest with { Quiet = _smallest.Quiet | choice };
            bool isUnused = OfMachine.Contains(choice) && TestEnvironment.Of(quieter) == TestEnvironment.Of(_smallest);
            if (!isUnused && _runsLeft > 0 && !Try(quieter))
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

    private bool Try(IReadOnlyList<Interruption> interruptions) => Try(_smallest with { Interruptions = interruptions });

    private bool Try(TestRun run)
    {
        if (Run(run) is not { } result || !IsSame(result))
        {
            return false;
        }

        // The run may not have reached every point.
        _smallest = run with { Interruptions = result.Interruptions };
        return true;
    }

    private TestRunResult? Run(TestRun run)
    {
        if (_runsLeft == 0)
        {
            return null;
        }

        _runsLeft--;
        return _assembly.Run(run, _cancellation);
    }

    private bool IsSame(TestRunResult result) =>
        (result.Verdict, result.Test, result.Signature) == (_failure.Verdict, _failure.Test, _failure.Signature);
}
