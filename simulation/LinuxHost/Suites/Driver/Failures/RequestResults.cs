using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Driver.Failures;

/// <summary>Judges the run of one trial by the references in its plan.</summary>
internal static class RequestResults
{
    /// <summary>Executes the references that the plan of a recorded trial lacks. Any other plan is returned unchanged.</summary>
    public static TestPlan WithReferences(TestPlan plan, Func<TestPlan, ScenarioOutcome> execute)
    {
        if (plan.Test is not { Confirmation: { Plan.References: [] } recorded, IsSimultaneous: false } run
            || recorded.Plan.Route == Route.None)
        {
            return plan;
        }

        var references = new ScreenJob(recorded.Plan with { Settling = TimeSpan.Zero }) { Pass = Pass.None };
        var screening = (TestPlan)TestPlan.CaseOf(plan, run with { Job = references, IsDescribed = false }).Plan;
        var report = TestResults.Of(execute(screening).Result)?.Report as ScreenReport;
        ConfirmJob job = recorded with { Plan = recorded.Plan with { References = report?.References ?? [] } };
        return plan with { Test = run with { Job = job } };
    }

    /// <summary>Replaces the verdict of the test with that of its request. The result of any other run is returned unchanged.</summary>
    public static TestRunResult Judge(TestRun run, TestRunResult result)
    {
        if (run.Job is not ConfirmJob { Trial.Kind: not Reference } job
            || result.Verdict is TestVerdict.NotSimulated or TestVerdict.CollectionRace)
        {
            return result;
        }

        string? testFailure = result.Verdict == TestVerdict.Failed ? result.Message : null;
        if (result.Report is not ConfirmReport report || job.Judge(report, testFailure) is not { } finding)
        {
            return result.IsFailure ? result with { Verdict = TestVerdict.Excused } : result;
        }

        return result with
        {
            Verdict = TestVerdict.Request,
            Finding = finding,
            Test = run.Tests[^1].Name,
            Signature = finding.Verdict.Cause,
            Message = string.Empty,
            Frames = [],
            Step = finding.Result.First.Step,
            ExceptionType = null,
            IsHarmless = false,
            Explanation = [],
        };
    }
}
