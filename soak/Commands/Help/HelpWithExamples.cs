using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace SimGraph.Soak.Commands.Help;

/// <summary>Prints the overview for <c>simgraph --help</c>, and the options followed by examples for a command.</summary>
internal sealed class HelpWithExamples : SynchronousCommandLineAction
{
    private const int WidthMax = 140;

    private readonly HelpAction _help;
    private readonly Dictionary<string, Example[]> _examples;
    private readonly Action<Command, TextWriter>? _writeOverview;

    private HelpWithExamples(HelpAction help, Dictionary<string, Example[]> examples, Action<Command, TextWriter>? writeOverview)
    {
        _help = help;
        _examples = examples;
        _writeOverview = writeOverview;
    }

    public override bool ClearsParseErrors => true;

    public static void AddTo(RootCommand root, Dictionary<string, Example[]> examples, Action<Command, TextWriter>? writeOverview = null)
    {
        HelpOption option = root.Options.OfType<HelpOption>().Single();
        option.Action = new HelpWithExamples((HelpAction)option.Action!, examples, writeOverview);
    }

    public override int Invoke(ParseResult parseResult)
    {
        Command command = parseResult.CommandResult.Command;
        TextWriter output = parseResult.InvocationConfiguration.Output;
        if (command is RootCommand && _writeOverview is not null)
        {
            _writeOverview(command, output);
            return ExitCodes.Held;
        }

        if (OptionGroups.Has(command))
        {
            new GroupedHelp(output, Math.Min(_help.MaxWidth, WidthMax)).Write(command);
        }
        else
        {
            _help.Invoke(parseResult);
        }

        if (_examples.GetValueOrDefault(command.Name) is [_, ..] examples)
        {
            output.WriteLine("Examples:");
            foreach (Example example in examples)
            {
                output.WriteLine($"  {Launcher.AdaptCommands(example.Line)}");
                output.WriteLine($"      {example.Meaning}");
            }

            output.WriteLine();
        }

        return ExitCodes.Held;
    }
}
