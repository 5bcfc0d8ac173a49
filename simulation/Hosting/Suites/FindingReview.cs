using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Suites;

/// <summary>Shrinks the findings of a campaign within a bounded effort, and repeats the first ones in a new process.</summary>
internal sealed class FindingReview(ITestAssembly assembly, SuiteOptions options, TimeProvider clock)
{
    private const int ShrinkRunsMax = 60;

    /// <summary>Limits the shrinking of a test whose runs are slow, such as one that spins forever.</summary>
    private static readonly TimeSpan ShrinkTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>Returns the finding unchanged if shrinking takes too long, or ends with another failure.</summary>
    public static TestFinding Shrink(ITestAssembly assembly, TestFinding finding, TimeProvider clock, CancellationToken cancellation)
    {
        using var limit = new CancellationTokenSource(ShrinkTimeMax, clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellation);
        try
        {
            TestFinding shrunk = TestShrinker.Shrink(assembly, finding, ShrinkRunsMax, either.Token);
            either.Token.ThrowIfCancellationRequested();
            return IsSame(finding.Result, shrunk.Result) ? shrunk : finding;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return finding;
        }
    }

    /// <summary>Whether the run of a finding fails in the same way in a new process.</summary>
    public static bool Repeats(ITestAssembly assembly, TestFinding finding, CancellationToken cancellation) =>
        IsSame(finding.Result, assembly.Replay(finding.Run, print: null, breakAtStep: null, cancellation));

    /// <summary>Replaces each finding as soon as more is known about it, so a cancellation loses nothing.</summary>
    public void Refine(TestFinding[] findings, CancellationToken cancellation)
    {
        long start = clock.GetTimestamp();
        TimeSpan? time = options.Time / 2 < ShrinkTimeMax ? ShrinkTimeMax : options.Time / 2;

        // Findings with a stall come first, because shrinking decides their rank.
        int[] flaky =
        [
            .. Flaky(findings).OrderBy(index => findings[index] is not { Rank: FindingRank.Warning, Result.Verdict: not TestVerdict.Leak }),
        ];
        void Explain(int index)
        {
            if (!(clock.GetElapsedTime(start) >= time))
            {
                findings[index] = Shrink(assembly, WithFewerTests(findings[index], cancellation), clock, cancellation);
            }
        }

        void Confirm(int index)
        {
            bool repeats = Repeats(assembly, findings[index], cancellation);
            cancellation.ThrowIfCancellationRequested();
            findings[index] = findings[index] with { Repeats = repeats };
        }

        Workers.For(flaky.Length, options.Jobs, next => Explain(flaky[next]), cancellation);
        foreach (int index in Flaky(findings).Where(index => findings[index].Rank == FindingRank.Error).Take(options.Comparisons))
        {
            findings[index] = findings[index] with { Passing = PassingTestRun.Find(assembly, findings[index], cancellation) };
        }

        int[] first = [.. Flaky(findings).OrderBy(index => findings[index].Rank).Take(options.Confirmations)];
        Workers.For(first.Length, options.Jobs, next => Confirm(first[next]), cancellation);
    }

    /// <summary>Leaves out further tests with the same leak, which the report lists under the first.</summary>
    private static IEnumerable<int> Flaky(TestFinding[] findings) => Enumerable.Range(0, findings.Length)
        .Where(index => findings[index].Rank is FindingRank.Error or FindingRank.Warning)
        .DistinctBy(index => findings[index].Result is { Verdict: TestVerdict.Leak } leak ? (-1, leak.Signature) : (index, string.Empty));

    private static bool IsSame(TestRunResult expected, TestRunResult actual) =>
        (expected.Verdict, expected.Signature) == (actual.Verdict, actual.Signature) && (actual.Test ?? expected.Test) == expected.Test;

    /// <summary>Removes the tests of an order that the failure does not need.</summary>
    private TestFinding WithFewerTests(TestFinding finding, CancellationToken cancellation)
    {
        int runs = 0;
        Halving.Reduce(finding.Run.Tests, Attempt, () => !finding.Run.IsParallel && runs < ShrinkRunsMax);
        return finding;

        IReadOnlyList<TestMethod>? Attempt(IReadOnlyList<TestMethod> fewer)
        {
            TestMethod[] kept = [.. finding.Run.Tests.Where(test => fewer.Contains(test) || test.Name == finding.Result.Test)];
            if (kept.Length == finding.Run.Tests.Count)
            {
                return null;
            }

            runs++;
            TestRun run = finding.Run with { Tests = kept };
            TestRunResult result = assembly.Run(run, cancellation);
            finding = IsSame(finding.Result, result) ? finding with { Run = run, Result = result } : finding;
            return finding.Run.Tests;
        }
    }
}
