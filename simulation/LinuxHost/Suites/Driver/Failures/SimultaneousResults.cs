using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Failures;

/// <summary>Judges simultaneous copies only by races and deadlocks. Overlaps judge their answers and effects.</summary>
internal static class SimultaneousResults
{
    public static TestRunResult Judge(TestRun run, TestRunResult result, IReadOnlyList<RaceWarning> races)
    {
        if (result.IsDeadlock || result.Verdict == TestVerdict.CollectionRace)
        {
            return result with { Signature = SignatureOf(result), Explanation = [] };
        }

        if (races.FirstOrDefault(race => IsAimedAt(run.Steering, race)) is { } aimed)
        {
            return result.WithRace(aimed, run.Tests[^1].Name);
        }

        return result.IsFailure ? result with { Verdict = TestVerdict.Excused } : result;
    }

    private static bool IsAimedAt(Steering? steering, RaceWarning race) => steering is not null && race.Kind == RaceKind.Access
        && (race.Pair == (steering.Place, steering.Other) || race.Pair == (steering.Other, steering.Place));

    // One method stands for the cause, whichever route has shown it.
    private static string SignatureOf(TestRunResult result) =>
        TestFailureText.SignatureOf(result.IsDeadlock ? "deadlock" : "collection-race", result.Frames);
}
