using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Picture;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Variants;

namespace SimGraph.Soak.Nightly.Workers;

/// <summary>Shrinks a failed run, and writes its recording, picture and xunit test.</summary>
internal static class FailureExplanation
{
    public static Diagnosis Write(IScenario scenario, WorkerRequest work)
    {
        Turn turn = work.Turn;
        string name = FormattableString.Invariant($"{turn.Scenario}-{turn.Profile}-{turn.FromSeed}");
        string path = Path.Combine(Directory.CreateDirectory(work.Folder).FullName, name);
        var request = new ScenarioRequest { Seed = turn.FromSeed, Profile = turn.Profile };
        List<TraceRecord> events = [];
        IScenario varied = turn.Variant.Apply(scenario);

        // The picks of a strategy mean nothing in a smaller run.
        IPlannedScenario? planned = varied is StrategyRuns ? null : scenario as IPlannedScenario;
        if (planned is not null)
        {
            object plan = varied is GuidedRuns guided ? guided.PlanOf(turn.FromSeed, turn.Profile) : planned.Plan(request);
            var target = new FailingTarget(planned, FailingCase.Of(turn.FromSeed, plan), turn.Profile);
            var silent = Terminal.Of(TextWriter.Null, TextWriter.Null, isInteractive: false, CancellationToken.None);
            var shrink = new Shrink(target, new ShrinkOptions { Time = turn.Time!.Value, Jobs = work.Jobs }, silent);
            shrink.Run(work.Folder, $"{path}.cs", summaryFile: null);
            events = shrink.Events;
        }
        else
        {
            varied.Run(request with { TraceListener = events.Add });
        }

        var summary = new EventSummary();
        events.ForEach(summary.Add);
        string picture = RunPicture.Draw(events, name, planned is not null ? "The failed run, shrunk" : "The failed run");
        File.WriteAllText($"{path}.html", picture);
        return new Diagnosis(string.Join('\n', summary.Lines()), picture);
    }
}
