using System.CommandLine;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Soak.Processes;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands;

/// <summary>The new process of <see cref="ScenarioAssembly.CompareWithNewProcess"/>.</summary>
internal static class RepeatRunsCommand
{
    public static Command Create()
    {
        var command = new Command(ChildTool.RepeatRuns, "Repeats runs for `run` and `soak`.") { Hidden = true };
        command.SetAction(static _ => RepeatingProcess.Serve(static request =>
            ScenarioAssembly.Load(request.Scenario[0]).FirstOrDefault(one => one.Name == request.Scenario[1]) is { } scenario
                ? RepeatingProcess.Repeat(scenario, request)
                : new() { Problem = "the scenario has another name there" }));
        return command;
    }
}
