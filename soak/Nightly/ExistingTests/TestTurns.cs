using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly.State;

namespace SimGraph.Soak.Nightly.ExistingTests;

/// <summary>Converts a campaign into turns. Each test is a profile, so its own runs decide whether its failure is fixed.</summary>
internal static class TestTurns
{
    /// <summary>The profile of shuffled orders and parallel pairs.</summary>
    public const string Together = "several tests";

    /// <summary>The profile of the search of requests.</summary>
    public const string Requests = "requests";

    public static List<(Turn Turn, TurnResult Result)> Of(SuiteReport report, string scenario, ulong fromSeed)
    {
        IEnumerable<TestFinding> errors = report.Findings.Where(static one => one.FailsCommand);
        ILookup<string, TestFinding> failures = errors.ToLookup(static finding => finding switch
        {
            { Routes: not [] } => Requests,
            { Run.Tests: [{ } only] } => only.Name,
            _ => Together,
        });
        (Turn, TurnResult) TurnOf(string profile, long runs, TimeSpan time) => (new Turn(scenario, profile, fromSeed), TurnResult.Empty with
        {
            Runs = runs,
            CpuTime = time,
            Violations = [.. failures[profile].Select(StoredTestRun.ViolationOf)],
        });
        (Turn together, TurnResult combined) = TurnOf(Together, report.CombinedRuns, TimeSpan.Zero);
        return
        [
            .. report.Search is { } search ? new[] { TurnOf(Requests, search.Trials, search.Elapsed) } : [],
            .. report.Tests.Select(test => TurnOf(test.Test.Name, test.Runs, test.Elapsed)),
            (together, combined with { Counters = Premises.Sum(report.CountersWithPremises().Concat(SessionWarnings.Of(report))) }),
        ];
    }
}
