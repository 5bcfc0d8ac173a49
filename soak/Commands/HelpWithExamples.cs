using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace SimGraph.Soak.Commands;

/// <summary>Prints the overview for <c>simgraph --help</c>, and the standard help followed by examples for a command.</summary>
internal sealed class HelpWithExamples : SynchronousCommandLineAction
{
    private readonly SynchronousCommandLineAction _help;
    private readonly Dictionary<string, Example[]> _examples;

    private HelpWithExamples(SynchronousCommandLineAction help, Dictionary<string, Example[]> examples)
    {
        _help = help;
        _examples = examples;
    }

    public override bool ClearsParseErrors => true;

    public static void AddTo(RootCommand root, Dictionary<string, Example[]> examples)
    {
        HelpOption option = root.Options.OfType<HelpOption>().Single();
        option.Action = new HelpWithExamples((SynchronousCommandLineAction)option.Action!, examples);
    }

    public override int Invoke(ParseResult parseResult)
    {
        if (parseResult.CommandResult.Command is RootCommand root)
        {
            Overview.Write(root, parseResult.InvocationConfiguration.Output);
            return ExitCodes.Held;
        }

        int exitCode = _help.Invoke(parseResult);
        if (_examples.TryGetValue(parseResult.CommandResult.Command.Name, out Example[]? examples))
        {
            TextWriter output = parseResult.InvocationConfiguration.Output;
            output.WriteLine("Examples:");
            foreach (Example example in examples)
            {
                output.WriteLine($"  {example.Line}");
                output.WriteLine($"      {example.Meaning}");
            }

            output.WriteLine();
        }

        return exitCode;
    }
}
