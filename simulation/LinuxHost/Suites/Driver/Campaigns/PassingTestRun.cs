using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>A run that differs from a failing one in one way, and passes.</summary>
/// <param name="Result">Its described result.</param>
/// <param name="Difference">A phrase that follows "passes", such as <c>without the last stall</c>.</param>
internal sealed record PassingTestRun(TestRunResult Result, string Difference)
{
    private const int OtherSeeds = 3;

    /// <summary>Tries a few warm runs. Returns null if none passes, or if the finding has not been shrunk.</summary>
    public static PassingTestRun? Find(ITestAssembly assembly, TestFinding finding, CancellationToken cancellation) =>
        finding.Smallest is not { } smallest ? null : Candidates(smallest with { IsDescribed = true }, finding.Result.Test)
            .Select(one => new PassingTestRun(assembly.Run(one.Run, cancellation), one.Difference))
            .FirstOrDefault(static one => one.Result.Verdict == TestVerdict.Passed);

    private static IEnumerable<(TestRun Run, string Difference)> Candidates(TestRun run, string? test)
    {
        if (run.Faults is [_, ..] faults)
        {
            yield return (run with { Faults = [.. faults.SkipLast(1)] }, faults.Count > 1 ? "without the last fault" : "without the fault");
        }

        if (run.Interruptions is [.., var last] all)
        {
            string kind = last.Stall > TimeSpan.Zero ? "stall" : "thread switch";
            yield return (run with { Interruptions = [.. all.SkipLast(1)] }, $"without the {(all.Count > 1 ? $"last {kind}" : kind)}");
        }

        if (run.Tests.Count > 1 && run.Tests.FirstOrDefault(one => one.Name == test) is { } failing)
        {
            yield return (run with { Tests = [failing], IsParallel = false }, "when the test runs alone");
        }

        if (!run.IsQuiet(TestChoice.Date) && TestEnvironment.Of(run).Lead is not null)
        {
            yield return (run with { Quiet = run.Quiet | TestChoice.Date }, "at noon");
        }

        foreach (ulong seed in Enumerable.Range(0, OtherSeeds).Select(static seed => (ulong)seed).Where(seed => seed != run.Seed))
        {
            yield return (run with { Seed = seed, Quiet = default, Interruptions = [] }, $"with seed {seed} and no interruptions");
        }
    }
}
