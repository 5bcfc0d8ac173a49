using SimGraph.Rules.Comparison;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

/// <summary>The last step of a confirmation: it decides whether the assertions of the test count against a trial.</summary>
internal static class AssertionCheck
{
    /// <summary>Yields the runs that this needs, and then adds the run that shows the finding to the log.</summary>
    /// <param name="own">The run of a trial that has broken a rule.</param>
    /// <param name="isFile">Whether its test is an <c>.http</c> file, which has no assertions.</param>
    /// <param name="log">The log of its search.</param>
    public static IEnumerable<SearchRun> Conclude(SearchRun own, bool isFile, TrialLog log)
    {
        RequestVerdict verdict = own.Finding!.Verdict;
        var job = (ConfirmJob)own.Job;
        ConfirmJob immediate = job with { Waits = false, Retries = false };
        SearchRun asserted = own;

        // A run that waits for later work abandons its test.
        if (verdict.MayBeWitnessedByTest && job.Waits && !isFile)
        {
            yield return asserted = new SearchRun(own.Tests, immediate);
        }

        bool failsTest = asserted.Finding?.Verdict is { FailsTest: true } failed
            && (failed.Cause, failed.IsError) == (verdict.Cause, verdict.IsError);
        if (!failsTest)
        {
            log.Confirmed.Add(own);
            yield break;
        }

        // The wait for background work can fail an assertion too, so the test must pass after that wait without the fault.
        var control = new SearchRun(own.Tests, immediate with { Trial = new(Reference.Once) });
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
            log.Add(RequestGaps.TestFailsAfterWait(own.Tests[^1]));
        }
    }
}
