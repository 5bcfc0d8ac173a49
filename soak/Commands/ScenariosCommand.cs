using System.CommandLine;
using SimGraph.Properties.Interleavings;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Commands;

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
            List<(string Name, string Description)> rows = Rows(what.Of(parsed).All, parsed.GetValue(listsAll));
            int width = rows.Select(static row => row.Name.Length).DefaultIfEmpty(0).Max();
            rows.ForEach(row => terminal.Out.WriteLine($"{row.Name.PadRight(width)}  {row.Description}"));
            return ExitCodes.Held;
        });
        return command;
    }

    /// <summary>The names for an error message.</summary>
    public static string Names(IReadOnlyList<IScenario> scenarios) =>
        string.Join(", ", Rows(scenarios, listsAll: false).Select(static row => row.Name));

    private static List<(string Name, string Description)> Rows(IReadOnlyList<IScenario> scenarios, bool listsAll)
    {
        List<(string Name, string Description)> rows =
            [.. scenarios.Where(one => listsAll || one is not InterleavingScenario).Select(static one => (one.Name, one.Description))];
        if (scenarios.Count - rows.Count is > 0 and int grouped)
        {
            rows.Add(("interleavings-...", $"{grouped} small programs with known races, and their repairs (scenarios --all lists them)"));
        }

        return rows;
    }
}
