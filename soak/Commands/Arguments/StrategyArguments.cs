using System.CommandLine;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The options that select and bound a scheduling strategy.</summary>
/// <param name="names">The strategies that the command supports, apart from the portfolio.</param>
internal sealed class StrategyArguments(IReadOnlyList<string> names)
{
    private readonly string[] _names = [.. names, StrategyCatalog.Portfolio];

    public Option<string?> Strategy { get; } = new("--strategy")
    {
        Description = "How the next continuation is chosen; portfolio takes all strategies in turns.",
        HelpName = string.Join('|', [.. names, StrategyCatalog.Portfolio]),
    };

    public Option<int> Depth { get; } =
        Parsing.Bound("--depth", "Depth of the bugs that pct and fair-pct look for.", new StrategyOptions().Depth, 1, 64);

    public Option<int> Delays { get; } = Parsing.Bound("--delays", "Delays of delay-bounded.", new StrategyOptions().Delays, 0, 64);

    /// <summary>Returns null if no strategy was chosen.</summary>
    public string? NameOf(ParseResult parsed) => parsed.GetValue(Strategy) is var name && (name is null || _names.Contains(name)) ? name
        : throw new UsageException($"there is no strategy '{name}'; there are: {string.Join(", ", _names)}");

    public StrategyOptions BoundsOf(ParseResult parsed) => new() { Depth = parsed.GetValue(Depth), Delays = parsed.GetValue(Delays) };
}
