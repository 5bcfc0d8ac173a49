using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>Keeps a test from being blamed for a difference between an installed server and its image.</summary>
internal static class StandInVerdict
{
    /// <summary>Turns the failure of a test into <see cref="TestVerdict.NotSimulated"/> if a difference explains it.</summary>
    public static RunResult Judge(this StandInEvidence evidence, RunResult result, TestRun run)
    {
        // No other version of PostgreSQL would accept the T-SQL that this one has refused.
        if (result.Workload is not TestRunResult { HasFaults: false, Substitution: null or { Refused: [] } } tests
            || tests.Verdict is not (TestVerdict.Failed or TestVerdict.Hung or TestVerdict.UnobservedException or TestVerdict.NotSimulated))
        {
            return result;
        }

        // A program may tolerate a printed error, which then must not excuse a flaky test or another test.
        bool isQuietAndAlone = run is { Seed: TestRun.QuietSeed, Tests: [_], Interruptions: null or [] };
        if ((evidence.Explain(tests.Message) ?? (isQuietAndAlone ? evidence.PrintedCause : null)) is not { } cause)
        {
            string[] possible =
                [.. evidence.Differences.Where(static one => one.ChangesAnswers).Select(static one => $"{one.Text}: {one.Remedy}")];
            return result with { Workload = tests with { Differences = [.. tests.Differences, .. possible] } };
        }

        return TestResults.Judge(result, tests with
        {
            Verdict = TestVerdict.NotSimulated,
            Signature = "stand-in server",
            Message = $"In the simulator, {cause}\n{tests.Message}",
        });
    }
}
