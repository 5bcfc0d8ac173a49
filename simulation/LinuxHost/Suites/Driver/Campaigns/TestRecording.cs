using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Driver.Regressions;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>Turns a finding into the form from which reports and pages of all runs are computed.</summary>
internal static class TestRecording
{
    /// <summary>Returns the finding of a replayed run; null unless its tests have failed.</summary>
    /// <param name="shown">The failure of the run.</param>
    /// <param name="plan">Its plan.</param>
    /// <param name="others">See <see cref="TestFinding.OtherTrials"/>.</param>
    public static TestFinding? FindingOf(FailureReport? shown, TestPlan? plan, params IEnumerable<FailedTrial> others)
    {
        if (plan is null || TestResults.Of(shown?.Outcome?.Result) is not { IsFailure: true } result)
        {
            return null;
        }

        TestRun run = TestPlan.RunOf(plan);
        FindingRank rank = FindingReview.RankOf(run, result, TestEnvironment.Of(run).Scheduling.IsLowOnMemory);
        return new TestFinding(rank, string.Empty, run, result)
        {
            Command = shown!.Run.Repeat,
            Sources = new(plan.WorkloadPath() is { } assembly ? [assembly] : []),
            Regression = plan.WorkloadPath() is { } tests ? new TestPrinter(tests, plan.Http).Print(run, result, others) : null,
        };
    }

    /// <summary>The run has no events and no story unless the finding has a described result.</summary>
    public static RecordedRun Of(TestFinding finding, string breakCommand = "")
    {
        TestRunResult result = finding.Result;
        bool showsClock = TestEnvironment.Of(finding.Smallest ?? finding.Run).Lead is not null;
        var trace = new TestTrace(result, showsClock);
        string tests = result.Test ?? string.Join(", ", finding.Run.Tests.Select(static test => test.Name));
        string title = FormattableString.Invariant($"{tests}, seed {finding.Run.Seed}");
        TraceRecord? failure = trace.Events.FirstOrDefault(static one => one.Kind == TraceKind.Violation);
        Violation? violation = !result.IsFailure ? null
            : TestResults.ViolationOf(result, failure?.Step ?? 0, failure?.At ?? TimeSpan.Zero) with { Name = tests };
        return new RecordedRun(title, trace.Events, violation)
        {
            Repeat = finding.Command,
            Break = breakCommand,
            Protocols = ServerProtocols.All,
            Story = finding.Request is { } request
                ? LinkedStory.Of(request.Story(), trace.Events)
                : new TestStory(trace, finding).Select(violation),
            Similar = finding.Passing is { } passing ? Compare(title, trace.Events, passing, showsClock) : null,
        };
    }

    /// <summary>Returns the recording of a finding. The plan and its seed determine the run, so it has no choices.</summary>
    public static RunArtifact ArtifactOf(TestFinding finding, ITestAssembly assembly, BuildIdentity build)
    {
        TestRun run = (finding.Smallest ?? finding.Run).Hide(SecretValues.None.WithFiles(finding.Result.SecretFiles));
        FailingCase failing = TestPlan.CaseOf(assembly.Plan with { Context = finding.Context }, run);
        RunResult world = finding.Result.World!;
        return new RunArtifact
        {
            Scenario = assembly.Scenario.Name,
            Profile = Profiles.Swarm,
            Seed = failing.Seed,
            Plan = RecordedPlan.Write(assembly.Scenario, failing.Plan),
            Options = [],
            Build = build,
            Violation = world.Violation,
            Hash = world.Hash,
            Steps = world.Steps,
            Checkpoints = world.Checkpoints,
            Choices = new ChoiceRecording(),
        };
    }

    private static SimilarRun? Compare(string title, IReadOnlyList<TraceRecord> failing, PassingTestRun passing, bool showsClock)
    {
        IReadOnlyList<TraceRecord> events = new TestTrace(passing.Result, showsClock).Events;
        int same = failing.Zip(events, static (one, other) => (one.Kind, one.At, one.Text) == (other.Kind, other.At, other.Text))
            .TakeWhile(static isSame => isSame).Count();
        return failing.Count == 0 || events.Count == 0 ? null : new SimilarRun(
            new RecordedRun(title, events, null) { Protocols = ServerProtocols.All },
            passing.Difference, Math.Min(same + 1, failing.Count), Math.Min(same + 1, events.Count));
    }
}
