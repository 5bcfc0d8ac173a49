using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Stops;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>Reports a failed stop as a user's stop test does: with a story, a page, and a recording that the test replays.</summary>
internal static class StopReport
{
    private static TestName Test =>
        new(TestContext.Current.TestMethod?.MethodName ?? nameof(StopProperties), TestContext.Current.TestClass?.TestClassName);

    public static string Of(StopSubject subject, StopPlan plan, Violation violation)
    {
        // The mutants of a trial are switched on only around its own runs.
        string report = (MutantTrial.Current is null ? Show(subject, plan, violation)?.ToString() : null) ?? violation.Message;
        return $"{report}\nThe plan, shrunk by FsCheck: {plan}";
    }

    /// <summary>Returns false unless SIMGRAPH_REPLAY names a recording. The other components of the theory are then skipped.</summary>
    public static bool TryReplay(StopSubject subject)
    {
        var variables = TestVariables.Read(Environment.GetEnvironmentVariable);
        if (variables.Recording is not { } recording)
        {
            return false;
        }

        var artifact = RunArtifact.Load(recording);
        bool isOwn = artifact.Scenario == StopScenario.NameOf(subject);
        Assert.SkipUnless(isOwn && artifact.Plan is not null, $"the recording is of the {artifact.Scenario}");
        var scenario = new StopScenario(subject, (StopPlan)PlanText.Read(artifact.Plan!, typeof(StopPlan)));
        new SeedTest(scenario, new SimulationTestOptions(), Test) { CauseTime = variables.CauseTime }
            .RunRecording(recording, variables.BreakAtStep);
        return true;
    }

    private static FailureReport? Show(StopSubject subject, StopPlan plan, Violation violation)
    {
        var scenario = new StopScenario(subject, plan);
        var analysis = new FailureAnalysis(scenario, Profiles.Swarm, static path => RepeatCommand.OfRecording(path, Test))
        {
            ShrinkTime = FailureAnalysis.DefaultShrinkTime,
        };
        string path = TestFiles.PathOf(FormattableString.Invariant($"{scenario.Name} {violation.Name} {plan.Seed}"));
        return analysis.Record(FailingCase.Of((ulong)plan.Seed, plan), path, violation);
    }
}
