using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Testing.Driver.Faults;

/// <summary>The last step of a confirmation: it decides whether the assertions of the test count against a trial.</summary>
internal static class AssertionCheck
{
    /// <summary>Yields the runs that this needs, and then adds the run that shows the finding to the log.</summary>
    /// <param name="own">The run of a trial that has broken a rule.</param>
    /// <param name="log">The log of its search.</param>
    public static IEnumerable<TrialRun> Conclude(TrialRun own, TrialLog log)
    {
        RequestVerdict verdict = own.Finding!.Verdict;
        RequestPlan immediate = own.Plan with { Waits = false, Retries = false };
        TrialRun asserted = own;

        // A run that waits for later work abandons its test. An .http file has no assertions.
        if (verdict.MayBeWitnessedByTest && own is { Plan.Waits: true, Result.Http: null })
        {
            yield return asserted = new TrialRun(own.Run.Tests, immediate);
        }

        bool failsTest = asserted.Finding?.Verdict is { FailsTest: true } failed
            && (failed.Cause, failed.IsError) == (verdict.Cause, verdict.IsError);
        if (!failsTest)
        {
            log.Confirmed.Add(own);
            yield break;
        }

        // The wait for background work can fail an assertion too, so the test must pass after that wait without the fault.
        var control = new TrialRun(own.Run.Tests, immediate with { Trial = new(Reference.Once) });
        yield return control;
        if (control.Result.HasPassed)
        {
            log.Confirmed.Add(asserted);
        }
        else if (verdict.Harm == Harm.Loss)
        {
            log.Confirmed.Add(own);
        }
        else
        {
            log.Add(RequestGaps.TestFailsAfterWait(own.Run.Tests[^1].Name));
        }
    }
}
