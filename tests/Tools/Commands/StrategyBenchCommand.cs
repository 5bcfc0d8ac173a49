using System.CommandLine;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Tools.Bench;

namespace SimGraph.Soak.Tools.Commands;

/// <summary><c>bench strategies</c>: how many schedules each strategy needs for each known bug.</summary>
internal static class StrategyBenchCommand
{
    public static Command Create(Terminal terminal)
    {
        var campaigns = new Option<int>("--campaigns")
        {
            Description = "Campaigns for each strategy and bug, each with seeds of its own; the median is reported.",
            HelpName = "N",
            DefaultValueFactory = static _ => 20,
            CustomParser = static result => Parsing.Number(result, "--campaigns", 1, 1_000),
        };
        var schedules = new Option<long>("--schedules")
        {
            Description = "Schedules of a campaign at most.",
            HelpName = "N",
            DefaultValueFactory = static _ => 10_000,
            CustomParser = static result => Parsing.Number<long>(result, "--schedules", 1, 10_000_000),
        };
        var command = new Command(
            "strategies", "Schedules to the first failure, for each strategy and each known ordering bug.") { campaigns, schedules };
        command.SetAction(parsed =>
        {
            BenchView.WriteMachine(terminal);
            var bench = new StrategyBench(parsed.GetValue(campaigns), parsed.GetValue(schedules), terminal.Interrupted);
            StrategyBenchView.Write(bench, terminal);
            BenchView.WriteLoad(terminal);
            return ExitCodes.Held;
        });
        return command;
    }
}
