using System.CommandLine;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.Startup;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>The new process of <see cref="ScenarioAssembly.CompareWithNewProcess"/>.</summary>
internal static class RepeatRunsCommand
{
    public static Command Create()
    {
        var command = new Command(ChildTool.RepeatRuns, "Repeats runs for `run` and `soak`.") { Hidden = true };
        command.SetAction(static _ => RepeatingProcess.Serve(Answer));
        return command;
    }

    private static RepeatReply Answer(RepeatRequest request)
    {
        (string assembly, string scenario) = (request.Scenario[0], request.Scenario[1]);
        try
        {
            return RepeatingProcess.Repeat(ScenarioChoice.OfAssembly(assembly).Open(scenario), request);
        }
        catch (UsageException exception)
        {
            return new() { Problem = $"the scenario cannot be created there ({exception.Message})" };
        }
    }
}
