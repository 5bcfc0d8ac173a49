using SimGraph.Hosting.Model.Judging;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Driver.Failures;

/// <summary>Judges the run of one trial by the references in its plan, so that a recording needs no other run.</summary>
internal static class RequestResults
{
    public static RequestJudge JudgeOf(RequestPlan plan) =>
        new(plan.Route, plan.References, plan.IsDirect, plan.Partners, plan.AcceptedTables);

    /// <summary>Replaces the verdict of the test with that of its request. The result of any other run is returned unchanged.</summary>
    public static TestRunResult Judge(TestRun run, TestRunResult result)
    {
        if (run.Requests is not { Trial.Kind: not TrialKind.Once } plan
            || result.Verdict is TestVerdict.NotSimulated or TestVerdict.CollectionRace)
        {
            return result;
        }

        if (result.Requests?.Trials is not [var trial, ..] || JudgeOf(plan).Judge(trial, FailureAfterSuccess(result)) is not { } verdict)
        {
            return result.IsFailure ? result with { Verdict = TestVerdict.Excused } : result;
        }

        return result with
        {
            Verdict = TestVerdict.Request,
            RequestVerdict = verdict,
            Test = run.Tests[^1].Name,
            Signature = verdict.Cause,
            Message = $"{verdict.Title}\n{verdict.Explanation}\nRepair: {verdict.Repair}",
            Step = trial.First.Step,
            ExceptionType = null,
            IsHarmless = false,
            Explanation = [],
        };
    }

    // A later request that meets the broken connection fails the test too, and shows no defect.
    private static string? FailureAfterSuccess(TestRunResult result) =>
        result is { Verdict: TestVerdict.Failed, Requests: { HasTestContinued: true } report }
        && report.Requests.All(static other => other.Status < RequestOutcome.Threw) ? result.Message : null;
}
