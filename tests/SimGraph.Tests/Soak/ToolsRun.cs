using SimGraph.Soak.Tools;

namespace SimGraph.Tests.Soak;

/// <summary>Runs a command line of <c>simgraph-tools</c> in this process.</summary>
internal static class ToolsRun
{
    public static CommandRun Of(params string[] args) => Of(CancellationToken.None, args);

    public static CommandRun Of(CancellationToken interrupted, params string[] args) =>
        CommandRun.Of(terminal => new ToolsApp([], terminal).Run(args), interrupted);
}
