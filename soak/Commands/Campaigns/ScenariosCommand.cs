using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary><c>simgraph scenarios</c>: lists the scenarios.</summary>
internal static class ScenariosCommand
{
    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var what = new ScenarioArguments(scenarios);
        var listsAll = new Option<bool>("--all") { Description = "List each of the interleavings-... scenarios." };
        var command = new Command("scenarios", "Lists the scenarios that can be simulated.") { what.Assembly, listsAll };
        command.SetAction(parsed =>
        {
            List<(string Name, string Description)> rows = ScenarioNames.Rows(what.Of(parsed).All, parsed.GetValue(listsAll));
            if (rows is [])
            {
                throw ScenarioAssembly.HasNoScenario(parsed.GetValue(what.Assembly)!);
            }

            int width = rows.Max(static row => row.Name.Length);
            rows.ForEach(row => terminal.Out.WriteLine($"{row.Name.PadRight(width)}  {row.Description}"));
            return ExitCodes.Held;
        });
        return command;
    }
}
