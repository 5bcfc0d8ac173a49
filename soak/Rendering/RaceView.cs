using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;
using Spectre.Console;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints data races as warnings. Text from programs is never parsed as markup.</summary>
internal static class RaceView
{
    private const int RacesMax = 5;

    public static void Write(CampaignReport report, bool isVerbose, Terminal terminal)
    {
        string all = Quantity.Count(report.Runs + report.Sweeps, "run");
        Write(
            [.. report.Races.Select(seen => (seen.Race, $" in {Quantity.Count(seen.Runs)} of {all}, first in {seen.First.Describe()}"))],
            isVerbose, terminal);
    }

    public static void Write(RunResult run, bool isVerbose, Terminal terminal)
    {
        var tally = new RaceTally<RunResult>();
        tally.Count(run, run.Races);
        Write([.. tally.Groups.Select(static seen => (seen.Race, string.Empty))], isVerbose, terminal);
    }

    private static void Write((RaceWarning Race, string Frequency)[] races, bool isVerbose, Terminal terminal)
    {
        int shown = isVerbose ? races.Length : RacesMax;
        foreach ((RaceWarning race, string frequency) in races.Take(shown))
        {
            terminal.Out.WriteLine();
            terminal.Console.Write(new Text("warning", new Style(Color.Yellow, decoration: Decoration.Bold)));
            terminal.Out.WriteLine(SafeText.Of($": {race.Machine} has a data race{frequency}"));
            foreach (string line in race.Lines())
            {
                terminal.Out.WriteLine($"  {SafeText.Of(line)}");
            }
        }

        if (races.Length > shown)
        {
            terminal.Out.WriteLine($"--verbose lists {Quantity.Count(races.Length - shown, "more data race")}.");
        }
    }
}
