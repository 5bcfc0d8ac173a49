using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

// The first failing run of a test has many thread switches and stalls, of which one or two matter. Shrinking removes the others, and what
// remains decides the rank: a failure that needs a stall is only a warning. The time is limited, so the findings at the top of the report
// come first. The run of a request has a single fault, and needs no shrinking.
/// <summary>Shrinks the findings of a campaign within a bounded effort, and repeats the first ones in a new process.</summary>
internal sealed class FindingReview(ITestAssembly assembly, SuiteOptions options, TimeProvider clock)
{
    /// <summary>Returns the finding with its rank, its margin, and the described result of the smallest run.</summary>
    /// <param name="assembly">Executes the runs.</param>
    /// <param name="finding">An error or a warning. Its seed is kept, because that is all that a user must type.</param>
    /// <param name="limits">The effort after which the smallest run so far is described.</param>
    /// <param name="cancellation">Ends the current run.</param>
    public static TestFinding Shrink(ITestAssembly assembly, TestFinding finding, SuiteOptions limits, CancellationToken cancellation)
    {
        var passes = new TestPasses();
        FailingCase failing = TestPlan.CaseOf(assembly.Plan, finding.Run);
        var loop = new ShrinkLoop(assembly.Scenario, failing, new ShrinkOptions { Time = limits.ShrinkTime, Jobs = 1 })
        {
            RunsMax = limits.ShrinkRuns,
            First = new ScenarioOutcome(finding.Result.World! with { Workload = finding.Result }, []),
        };
        TestRun smallest = TestPlan.RunOf((TestPlan)loop.Run(passes, cancellation)!.Smallest.Plan);
        cancellation.ThrowIfCancellationRequested();
        TestRunResult described = assembly.Run(smallest with { IsDescribed = true }, cancellation);
        if (!IsSame(finding.Result, described))
        {
            // The failure does not repeat, so the smaller runs say nothing about it.
            return finding;
        }

        IEnumerable<string> choices = passes.Needed.Select(TestEnvironment.Of(smallest).Describe);
        return finding with
        {
            Rank = RankOf(smallest, described, passes.Needed.Contains(TestChoice.Memory)),
            Run = finding.Run with { Tests = smallest.Tests },
            Margin = described.Verdict == TestVerdict.Leak ? null : MarginOf(smallest),
            Smallest = smallest,
            Result = described with { Explanation = [.. described.Explanation, .. choices] },
        };
    }

    /// <summary>Ranks a failing run that has only what its failure needs.</summary>
    public static FindingRank RankOf(TestRun smallest, TestRunResult result, bool needsLowMemory)
    {
        bool isWarning = result switch
        {
            { Finding.Verdict: { } verdict } => !verdict.IsError,
            _ when smallest.IsSimultaneous => result.Verdict == TestVerdict.DataRace,
            _ => MarginOf(smallest) is not null || needsLowMemory || result.IsMereWarning || TestEnvironment.Of(smallest).IsAbroad,
        };
        return isWarning ? FindingRank.Warning : FindingRank.Error;
    }

    /// <summary>Whether the run of a finding fails in the same way in a new process.</summary>
    public static bool Repeats(ITestAssembly assembly, TestFinding finding, CancellationToken cancellation) =>
        IsSame(finding.Result, assembly.Replay(finding.Run, print: null, breakAtStep: null, cancellation));

    /// <summary>Replaces each finding as soon as more is known about it, so a cancellation loses nothing.</summary>
    public void Refine(TestFinding[] findings, CancellationToken cancellation)
    {
        long start = clock.GetTimestamp();
        TimeSpan? time = options.Deadline?.Review ?? (options.Limit / 2 < options.ShrinkTime ? options.ShrinkTime : options.Limit / 2);

        // The top of the report comes first, and then the findings with a stall, because shrinking decides their rank.
        int[] flaky = [.. Flaky(findings).OrderBy(index => (index >= options.Comparisons, findings[index].Margin is null))];
        Array.ForEach(flaky, index => findings[index] = findings[index] with { IsUnreviewed = true });
        void Explain(int index)
        {
            TimeSpan? left = time - clock.GetElapsedTime(start);
            if (left <= TimeSpan.Zero)
            {
                return;
            }

            // The smallest run has to be described before the deadline, and other findings are waiting.
            bool isShort = options.Deadline is not null && left / 3 < options.ShrinkTime;
            SuiteOptions limits = isShort ? options with { ShrinkTime = left!.Value / 3 } : options;
            findings[index] = Shrink(assembly, findings[index] with { IsUnreviewed = false }, limits, cancellation);
        }

        void Confirm(int index)
        {
            bool repeats = Repeats(assembly, findings[index], cancellation);
            cancellation.ThrowIfCancellationRequested();
            findings[index] = findings[index] with { Repeats = repeats, Rank = repeats ? findings[index].Rank : FindingRank.Warning };
        }

        DescribeRaces(findings, cancellation);
        ParallelRunner.For(flaky.Length, options.Jobs, next => Explain(flaky[next]), cancellation);
        foreach (int index in Flaky(findings).Where(index => findings[index].Rank == FindingRank.Error).Take(options.Comparisons))
        {
            findings[index] = findings[index] with { Passing = PassingTestRun.Find(assembly, findings[index], cancellation) };
        }

        // A failure that was seen only once, and not again while it was shrunk, may come from a defect of the simulator.
        int[] first = [.. Flaky(findings).OrderBy(index => findings[index].Order)
            .Where((index, place) => place < options.Confirmations || findings[index] is { Smallest: null, Failures: 1, Runs: > 1 })];
        ParallelRunner.For(first.Length, options.Jobs, next => Confirm(first[next]), cancellation);

        // Harmless leaks are not shrunk, but the page shows their lines.
        IEnumerable<int> leaks = Enumerable.Range(0, findings.Length).Except(flaky)
            .Where(index => findings[index].Result is { Verdict: TestVerdict.Leak, IsHarmless: true })
            .DistinctBy(index => findings[index].Result.Signature);
        Describe(findings, [.. leaks.Take(options.Descriptions)], cancellation);
    }

    /// <summary>Gives errors and warnings their recordings, without a further run.</summary>
    public void Record(TestFinding[] findings)
    {
        BuildIdentity? build = null;
        IEnumerable<int> ofFiles =
            Enumerable.Range(0, findings.Length).Where(index => findings[index].Result.Verdict == TestVerdict.ServerError);
        foreach (int index in Flaky(findings).Union(OfRequests(findings)).Union(ofFiles))
        {
            build ??= assembly.Scenario.Build;
            findings[index] = findings[index] with { Artifact = TestRecording.ArtifactOf(findings[index], assembly, build) };
        }
    }

    /// <summary>
    /// Returns a finding if a run differs between two new processes. A difference between warm runs proves nothing, because a warm process
    /// cannot reset everything.
    /// </summary>
    public TestFinding? CompareNewProcesses(TestRun run, CancellationToken cancellation)
    {
        TestRunResult first = assembly.Replay(run, print: null, breakAtStep: null, cancellation);
        TestRunResult second = assembly.Replay(run, print: null, breakAtStep: null, cancellation);
        if (first.Hash == second.Hash || first.Verdict == TestVerdict.NotSimulated || second.Verdict == TestVerdict.NotSimulated)
        {
            return null;
        }

        var result = new TestRunResult
        {
            Verdict = TestVerdict.NotRepeatable,
            Test = run.Tests[^1].Name,
            Signature = "nondeterminism",
            Message = "Two runs with the same seed differ, each in a new process. The test depends on something outside the simulation, "
                + "such as a real file that changes, so its failures may not repeat.",
        };
        return new TestFinding(FindingRank.Error, Path.GetFileNameWithoutExtension(assembly.Path), run, result) { Failures = 1, Runs = 2 };
    }

    private static TimeSpan? MarginOf(TestRun run) =>
        run.Interruptions?.Max(static one => one.Stall > TimeSpan.Zero ? one.Stall : (TimeSpan?)null);

    private static IEnumerable<int> OfRequests(TestFinding[] findings) =>
        Enumerable.Range(0, findings.Length).Where(index => findings[index].IsOfRequest);

    // The page of a trial needs only its calls. That of a race between requests also needs the events of their threads.
    private void DescribeRaces(TestFinding[] findings, CancellationToken cancellation)
    {
        // Under a deadline, the flaky tests need the time more.
        int count = options.Deadline is null ? options.Descriptions : options.Comparisons;
        bool IsShown(TestFinding finding) => finding is { Request: null, IsMinor: false } && options.Accepts?.Invoke(finding) != true;
        int[] first = [.. OfRequests(findings).Where(index => IsShown(findings[index])).OrderBy(index => findings[index].Rank).Take(count)];
        Describe(findings, first, cancellation);
    }

    private void Describe(TestFinding[] findings, int[] chosen, CancellationToken cancellation)
    {
        ParallelRunner.For(chosen.Length, options.Jobs, next => findings[chosen[next]] = Described(findings[chosen[next]]), cancellation);

        TestFinding Described(TestFinding finding)
        {
            TestRunResult described = assembly.Run(finding.Run with { IsDescribed = true }, cancellation);
            return IsSame(finding.Result, described) ? finding with { Result = described } : finding;
        }
    }

    /// <summary>Leaves out requests, mere data races, harmless leaks, and further tests with the same leak.</summary>
    private IEnumerable<int> Flaky(TestFinding[] findings) => Enumerable.Range(0, findings.Length).Except(OfRequests(findings))
        .Where(index => findings[index] is { Rank: FindingRank.Error or FindingRank.Warning, Result.Verdict: not TestVerdict.DataRace })
        .Where(index => !findings[index].Result.IsHarmless || options.FailOn.Leaks)
        .DistinctBy(index => findings[index].Result is { IsOfLateWork: true } leak ? (-1, leak.Signature) : (index, string.Empty));

    private static bool IsSame(TestRunResult expected, TestRunResult actual) =>
        (expected.Verdict, expected.Signature) == (actual.Verdict, actual.Signature) && (actual.Test ?? expected.Test) == expected.Test;
}
