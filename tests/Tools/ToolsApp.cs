using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Commands.Help;
using SimGraph.Soak.Tools.Commands;

namespace SimGraph.Soak.Tools;

/// <summary>The command <c>simgraph-tools</c>.</summary>
internal sealed class ToolsApp(IReadOnlyList<IScenario> scenarios, Terminal terminal)
{
    private const string Name = "simgraph-tools";

    public int Run(string[] args) => SimGraphApp.Invoke(Name, Build, args, terminal);

    internal RootCommand Build()
    {
        var root = new RootCommand(
            $"Measures this repository. In the examples, {Name} stands for `dotnet run -c Release --project tests/Tools --`.")
        {
            BenchCommand.Create(terminal), MutantsCommand.Create(scenarios, terminal), CoverageCommand.Create(terminal),
        };
        HelpWithExamples.AddTo(
            root, new() { [MutantsCommand.Name] = MutantsCommand.Examples, [CoverageCommand.Name] = CoverageCommand.Examples });
        return root;
    }
}
