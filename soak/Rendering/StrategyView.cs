using SimGraph.Simulation.Exploration;
using Spectre.Console;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the statistics of each strategy, and the bound that dfs has finished.</summary>
internal static class StrategyView
{
    public static void Write(CampaignReport report, Terminal terminal)
    {
        terminal.Out.WriteLine();
        Grid grid = FigureGrid.Create(5);
        grid.AddRow("[grey]strategy[/]", "[grey]schedules[/]", "[grey]steps[/]", "[grey]failed[/]", "[grey]first at[/]");
        foreach (StrategyReport strategy in report.Strategies)
        {
            grid.AddRow(
                strategy.Name,
                Quantity.Count(strategy.Runs),
                Quantity.Count(strategy.Steps),
                Quantity.Count(strategy.Findings.Sum(finding => finding.Runs)),
                strategy.FirstFailure is { } first ? Quantity.Count(first) : "-");
        }

        terminal.Console.Write(grid);
        terminal.Out.WriteLine($"  {Quantity.Count(report.Runs)} schedules in {Quantity.Time(report.WallTime)}");
        if (report.Strategies.FirstOrDefault(static strategy => strategy is { Coverage: not null, Runs: > 0 }) is { } search)
        {
            terminal.Out.WriteLine();
            foreach (string sentence in search.Coverage!.Sentences())
            {
                terminal.Out.WriteLine(sentence);
            }
        }
    }
}
