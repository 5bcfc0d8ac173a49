using SimGraph.Hosting.Requests.Findings;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Model;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Testing.Driver.Failures;

/// <summary>Judges the run of one trial by the references in its plan.</summary>
internal static class RequestResults
{
    /// <summary>Executes the references that the plan of a recorded trial lacks. Any other plan is returned unchanged.</summary>
    public static TestPlan WithReferences(TestPlan plan, Func<TestPlan, ScenarioOutcome> execute)
    {
        if (plan.Test is not { Requests: { Trial: not null, References: [] } recorded, IsSimultaneous: false } run
            || recorded.Route == Route.None)
        {
            return plan;
        }

        RequestPlan references = recorded with { Trial = null, OmitsTrials = true, Retries = false, Settling = TimeSpan.Zero };
        var screening = (TestPlan)TestPlan.CaseOf(plan, run with { Requests = references, IsDescribed = false }).Plan;
        RequestReport? report = TestResults.Of(execute(screening).Result)?.Requests;
        return plan with { Test = run with { Requests = recorded with { References = report?.References ?? [] } } };
    }

    /// <summary>Replaces the verdict of the test with that of its request. The result of any other run is returned unchanged.</summary>
    public static TestRunResult Judge(TestRun run, TestRunResult result)
    {
        if (run.Requests is not { Trial.Kind: not Reference } plan
            || result.Verdict is TestVerdict.NotSimulated or TestVerdict.CollectionRace)
        {
            return result;
        }

        if (result.Requests?.Trials is not [var trial, ..] || plan.References is []
            || new RequestJudge(plan).Judge(trial, FailureAfterSuccess(result)) is not { } verdict)
        {
            return result.IsFailure ? result with { Verdict = TestVerdict.Excused } : result;
        }

        return result with
        {
            Verdict = TestVerdict.Request,
            Finding = new RequestFinding(plan, trial, verdict),
            Test = run.Tests[^1].Name,
            Signature = verdict.Cause,
            Message = string.Empty,
            Frames = [],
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
