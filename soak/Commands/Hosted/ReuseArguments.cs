using System.CommandLine;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Commands.Hosted;

/// <summary>The options that decide whether the runs of a hosted campaign share processes.</summary>
internal sealed class ReuseArguments
{
    private readonly Option<bool?> _warm = new("--warm")
    {
        Description = "Execute many runs in one process from the first seed, and reset static fields between them. By default, only "
            + "longer campaigns do that.",
    };

    private readonly Option<bool> _noWarm = new("--no-warm") { Description = "Start a new process for each run." };

    public void AddTo(Command command)
    {
        command.Options.Add(_warm);
        command.Options.Add(_noWarm);
    }

    public bool AllowsReuse(ParseResult parsed) => !parsed.GetValue(_noWarm) && parsed.GetValue(_warm) != false;

    /// <summary>Returns null if each run gets a new process.</summary>
    public WarmPool? Of(ParseResult parsed, ExplorerOptions campaign, Terminal terminal) =>
        (parsed.GetValue(_warm), parsed.GetValue(_noWarm)) switch
        {
            (true, true) => throw new UsageException("--warm cannot be combined with --no-warm"),
            (true, _) => new WarmPool(terminal.Error.WriteLine),
            (null, false) => WarmPool.ForCampaign(terminal.Error.WriteLine, campaign.Seeds, campaign.Jobs),
            _ => null,
        };
}
