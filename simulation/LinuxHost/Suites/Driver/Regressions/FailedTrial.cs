using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Driver.Regressions;

/// <summary>A trial that has broken a rule.</summary>
/// <param name="Tests">The names of the tests of its run. The last one sends the request.</param>
/// <param name="Finding">The trial with its verdict.</param>
internal sealed record FailedTrial(IReadOnlyList<string> Tests, RequestFinding Finding)
{
    /// <summary>A recording has only one trial. Enumerating the result screens its request again, which yields the others.</summary>
    public static IEnumerable<FailedTrial> Beside(TestPlan recorded, Func<TestPlan, ScenarioOutcome> execute)
    {
        if (recorded.Test.Confirmation is not { Plan: { IsDirect: false, HasNoStatus: false } plan })
        {
            yield break;
        }

        TestRun run = recorded.Test with { Job = new ScreenJob(plan with { Settling = TimeSpan.Zero }), IsDescribed = false };
        if (TestResults.Of(execute((TestPlan)TestPlan.CaseOf(recorded, run).Plan).Result)?.Report is not ScreenReport report)
        {
            yield break;
        }

        plan = plan with
        {
            References = report.References,
            Partners = report.FreshCopy is { } copy ? [.. plan.Partners, copy] : plan.Partners,
        };
        foreach (TrialResult result in report.Trials.Where(static one => RealTimeTrials.Include(one.Trial)))
        {
            if (new RequestJudge(plan).Judge(result) is { } verdict)
            {
                yield return new FailedTrial([.. run.Tests.Select(static test => test.Name)], new RequestFinding(plan, result, verdict));
            }
        }
    }
}
