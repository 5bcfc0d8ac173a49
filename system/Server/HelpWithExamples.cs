using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace SimGraph.Server;

/// <summary>Prints the standard help, followed by the command's examples if it has any.</summary>
internal sealed class HelpWithExamples(HelpAction usual) : SynchronousCommandLineAction
{
    /// <summary>Replaces the standard help action of a program.</summary>
    public static void AddTo(RootCommand root)
    {
        HelpOption help = root.Options.OfType<HelpOption>().Single();
        help.Action = new HelpWithExamples((HelpAction)help.Action!);
    }

    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        int exitCode = usual.Invoke(parseResult);
        if (parseResult.CommandResult.Command is MemberCommand)
        {
            parseResult.InvocationConfiguration.Output.WriteLine(MemberCommand.Examples);
        }

        return exitCode;
    }
}
