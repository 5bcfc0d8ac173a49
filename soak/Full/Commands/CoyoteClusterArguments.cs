using System.CommandLine;

namespace SimGraph.Soak.Commands;

/// <summary>The options of <c>simgraph coyote --three-nodes</c>.</summary>
/// <param name="ofScenarios">The options of the command that apply only to simulated runs.</param>
internal sealed class CoyoteClusterArguments(Option[] ofScenarios)
{
    private readonly Option<bool> _threeNodes = new("--three-nodes")
    {
        Description = "Explore the threads of three real nodes instead of a simulated scenario.",
    };

    private readonly Option<TimeSpan> _time = Parsing.TimeOption(
        TimeSpan.FromMinutes(1), "With --three-nodes: for how long after the build, such as 5m or 8h. Default 1m.");

    private readonly Option<int?> _jobs = CampaignArguments.Jobs();

    public void AddTo(Command command)
    {
        _jobs.Description = "With --three-nodes: how many processes at a time. Default: one for each core.";
        command.Add(_threeNodes);
        command.Add(_time);
        command.Add(_jobs);
    }

    /// <summary>Returns null if the command is to run a simulated scenario.</summary>
    /// <exception cref="UsageException">An option belongs to the other kind of search.</exception>
    public (TimeSpan Time, int Jobs)? Of(ParseResult parsed)
    {
        bool isWanted = parsed.GetValue(_threeNodes);
        Option[] refused = isWanted ? ofScenarios : [_time, _jobs];
        if (Array.Find(refused, option => parsed.GetResult(option) is { Implicit: false }) is { } given)
        {
            throw new UsageException(
                isWanted ? $"--three-nodes cannot be combined with {given.Name}" : $"{given.Name} needs --three-nodes");
        }

        return isWanted ? (parsed.GetValue(_time), parsed.GetValue(_jobs) ?? Environment.ProcessorCount) : null;
    }
}
