using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Fixes;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Nightly.ExistingTests;

/// <summary>Looks for a stored failure of tests in a build of any commit.</summary>
internal sealed class TestRepetition(SoakFailure failure, StoredTestRun stored, ITestAssembly assembly)
{
    private readonly KnownFailure _known = stored.ToKnown(failure.Name);

    public Baseline Baseline { get; init; } = new();

    public int Jobs { get; init; } = 1;

    /// <summary>What <c>repro</c> would say; null until the failure has been checked.</summary>
    public FixAnswer? Answer { get; private set; }

    /// <summary>Runs the seeds of a turn until the failure occurs. A request has no seeds, and is checked instead.</summary>
    /// <exception cref="FormatException">The tests cannot be listed.</exception>
    public TurnResult Repeat(Turn turn, CancellationToken cancellation)
    {
        if (stored.IsSwept)
        {
            return Check(cancellation);
        }

        ILookup<string, TestMethod> listed = SuiteCampaign.List(assembly, cancellation).ToLookup(static test => test.Name);
        TestMethod[] tests = [.. stored.Tests.SelectMany(name => listed[name].Take(1))];
        if (tests.Length < stored.Tests.Length)
        {
            return TurnResult.Empty;
        }

        // A failure of the quiet run does not depend on the schedule, so further seeds prove nothing.
        long seeds = turn.FromSeed == TestRun.QuietSeed ? 1 : turn.Seeds ?? 1;
        string suite = Path.GetFileNameWithoutExtension(assembly.Path);
        for (long done = 0; done < seeds; done++)
        {
            var run = new TestRun(tests, turn.FromSeed + (ulong)done) { IsParallel = stored.IsParallel };
            if (Counts(new TestFinding(FindingRank.Error, suite, run, assembly.Run(run, cancellation))))
            {
                return TurnResult.Empty with { Runs = done + 1, Violations = [Occurrence(run.Seed)] };
            }
        }

        return TurnResult.Empty with { Runs = seeds };
    }

    /// <summary>Searches for it anew, and sets the <see cref="Answer"/>.</summary>
    /// <param name="cancellation">Ends the search.</param>
    /// <param name="commandOf">Names another run that shows it; null to keep the stored command.</param>
    /// <exception cref="FormatException">The tests cannot be listed.</exception>
    public TurnResult Check(CancellationToken cancellation, Func<TestRun, string>? commandOf = null)
    {
        Answer = new TestFixCheck(_known, assembly, new SuiteOptions { Jobs = Jobs, AcceptedTables = Baseline.Tables }).Run(cancellation);
        if (Answer.Found is not { } found || !Counts(found))
        {
            return TurnResult.Empty with { Runs = 1 };
        }

        RunSummaryViolation violation =
            commandOf is null ? Occurrence(found.Run.Seed) : StoredTestRun.ViolationOf(found with { Command = commandOf(found.Run) });
        return TurnResult.Empty with { Runs = 1, Violations = [violation] };
    }

    private bool Counts(TestFinding found) =>
        found is { Rank: FindingRank.Error, Result.IsFailure: true } && _known.Is(found) && !Baseline.Accepts(FindingText.Describe(found));

    private RunSummaryViolation Occurrence(ulong seed) => new()
    {
        Class = failure.Class,
        Name = failure.Name,
        Message = failure.Message,
        Seed = seed,
        Runs = 1,
        Artifact = failure.Artifact,
    };
}
