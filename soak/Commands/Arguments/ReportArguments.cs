using System.CommandLine;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The options that select how much a search prints, and how long it shrinks a failure.</summary>
internal sealed class ReportArguments
{
    private readonly Option<TimeSpan?> _shrinkTime = new("--shrink-time")
    {
        Description = "How long to shrink a failure before it is reported. Default 5s; 0 reports the original run.",
        HelpName = "TIME",
        CustomParser = static result =>
            result.Tokens[^1].Value is "0" or "0s" or "0ms" ? TimeSpan.Zero : Parsing.Duration(result, "--shrink-time"),
    };

    private readonly Option<bool> _verbose = VerboseOption();

    public static Option<bool> VerboseOption() => new("--verbose")
    {
        Description = "Also print the details: counters, faults, probes, tolerated exceptions, options, and whole messages.",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_shrinkTime);
        command.Options.Add(_verbose);
    }

    public ReportOptions Of(ParseResult parsed) => new(parsed.GetValue(_shrinkTime) ?? FailureAnalysis.DefaultShrinkTime)
    {
        IsVerbose = parsed.GetValue(_verbose),
        IsVerdictOnly = Environment.GetEnvironmentVariable(ChildTool.VerdictOnlyName) is "1",
    };
}
