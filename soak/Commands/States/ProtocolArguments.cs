using System.CommandLine;
using SimGraph.Simulation.States;
using SimGraph.Soak.Commands.Arguments;

namespace SimGraph.Soak.Commands.States;

/// <summary>The options of <c>simgraph states</c> that choose a user's protocols.</summary>
/// <param name="timeouts">The bound on timeouts.</param>
/// <param name="crashes">The bound on crashes.</param>
/// <param name="limits">The options that end any search.</param>
internal sealed class ProtocolArguments(Option<int> timeouts, Option<int> crashes, Option[] limits)
{
    private readonly Option<string?> _assembly = new("--assembly")
    {
        Description = "Search the public classes of this assembly that are a Protocol or an IStateSpace, and need no arguments.",
        HelpName = "FILE.dll",
    };

    private readonly Option<string?> _protocol = new("--protocol") { Description = "With --assembly: only this class.", HelpName = "NAME" };

    private readonly Option<string?> _replay = new("--replay")
    {
        Description = "With --assembly: take the steps of this script instead of searching.",
        HelpName = "FILE",
    };

    private readonly Option<string> _artifacts = CampaignArguments.Artifacts("With --assembly: the folder for scripts.");

    private readonly Option<int?> _duplicates = new("--duplicates")
    {
        Description = "With --assembly: additional deliveries of messages in a schedule.",
        HelpName = "N",
        CustomParser = static result => Parsing.Number<int>(result, "--duplicates", 0, 20),
    };

    private Option[] Own => [_assembly, _protocol, _replay, _artifacts, _duplicates];

    public void AddTo(Command command) => Array.ForEach(Own, command.Add);

    public string? ScriptOf(ParseResult parsed) => parsed.GetValue(_replay);

    /// <summary>Returns null if the command asks for a search of the database.</summary>
    /// <exception cref="UsageException">The options do not fit together.</exception>
    public ProtocolRun? RunOf(ParseResult parsed, Terminal terminal)
    {
        bool IsGiven(Option option) => parsed.GetResult(option) is { Implicit: false };
        void Refuse(IEnumerable<Option> options, string problem)
        {
            if (options.FirstOrDefault(IsGiven) is { } given)
            {
                throw new UsageException($"{given.Name}: {problem}");
            }
        }

        if (parsed.GetValue(_assembly) is not { } assembly)
        {
            Refuse(Own, "needs --assembly");
            return null;
        }

        Refuse(
            parsed.CommandResult.Command.Options.Except([.. Own, timeouts, crashes, .. limits]),
            "cannot be combined with --assembly, because it describes the database; a protocol sets its own nodes and requests");
        if (IsGiven(_replay))
        {
            Refuse([timeouts, crashes, _duplicates, _artifacts, .. limits], "cannot be combined with --replay, which does not search");
        }

        int? Bound(Option<int> option) => IsGiven(option) ? parsed.GetValue(option) : null;
        return new ProtocolRun(assembly, parsed.GetValue(_protocol), terminal)
        {
            Bounds = new ProtocolBounds(Bound(timeouts), Bound(crashes), parsed.GetValue(_duplicates)),
            Artifacts = parsed.GetRequiredValue(_artifacts),
        };
    }
}
