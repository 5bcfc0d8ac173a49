using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.UserScenarios;
using SimGraph.Soak.Variants;

namespace SimGraph.Soak.Nightly.Workers;

/// <summary>Analyzes the failure of a turn's first seed, and writes its xunit test.</summary>
internal static class FailureExplanation
{
    public static Diagnosis Write(IScenario scenario, WorkerRequest work)
    {
        Turn turn = work.Turn;
        Directory.CreateDirectory(work.Folder);
        string name = RunFileName.Of(turn.Scenario, turn.Profile, turn.FromSeed);
        RunCase varied = turn.Variant.CaseOf(turn.FromSeed);
        var request = new ScenarioRequest { Seed = turn.FromSeed, Profile = turn.Profile };
        string command = turn.Variant.Method == Variant.Run ? ReproduceCommand.For(scenario, turn.Profile, turn.FromSeed)
            : ReproduceCommand.For(work.Artifact!, scenario);
        var found = new FoundFailure(work.Violation!, turn.FromSeed, RunCommands.OfTool(command))
        {
            Path = Path.Combine(work.Folder, name),
            Case = varied.PlanIn(scenario, turn.Profile) is { } plan ? FailingCase.Of(turn.FromSeed, plan) : null,
            Schedule = varied.Choices is null ? null : varied.Record(scenario, request, out _),
        };
        var analysis = new FailureAnalysis(scenario, turn.Profile, path => RunCommands.OfTool(ReproduceCommand.For(path, scenario)))
        {
            ShrinkTime = turn.Time!.Value,
            Jobs = work.Jobs,
        };
        ShownFailure shown = analysis.Show(found);
        if (found.Schedule is null && scenario is IPlannedScenario planned and not TestScenario
            && shown.Outcome?.Result.Violation is { } violation
            && (shown.Smallest ?? analysis.CaseOf(found)) is var failing && RegressionTestFile.Supports(failing))
        {
            string test = $"{found.Path}.cs";
            File.WriteAllText(test, RegressionTestFile.TextOf(planned, failing, violation, test));
            shown = shown.With("test", test);
        }

        return shown.Outcome is null ? new Diagnosis(string.Empty)
            : new Diagnosis(shown.ToReport().ToString(), shown.Page is null ? string.Empty : File.ReadAllText(shown.Page));
    }
}
