using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands;

/// <summary>The tool of <c>install.cs --minimal</c>. Each missing command says how to install it, whatever its arguments are.</summary>
internal sealed class MinimalEdition : IEdition
{
    private static readonly string[] Missing =
        [IEdition.SoakCommandName, "coyote", "check", IEdition.StatesCommandName];

    public IReadOnlyList<IScenario> Scenarios => [];

    public IReadOnlyList<(string Scenario, int Weight)> Mix => [];

    public ShippedScenario.Factory Shipped =>
        static (_, _, _, _) => throw new UsageException(MinimalInstallation.Lacks("the graph database"));

    public IEnumerable<(Command Command, Example[] Examples)> CreateCommands(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        foreach (string name in Missing)
        {
            string refusal = MinimalInstallation.Lacks($"the command {name}");
            var command = new Command(name, refusal) { TreatUnmatchedTokensAsErrors = false };
            command.SetAction(int (_) => throw new UsageException(refusal));
            yield return (command, []);
        }
    }

    public Task<int?> RepeatTestAsync(string name, string? assembly, ulong seed, Terminal terminal) => Task.FromResult<int?>(null);

    public Task<int> ReplayTraceAsync(
        string path, string profile, string? assembly, bool skipsBuild, Func<Repro> createRepro, Terminal terminal) =>
        throw new UsageException(MinimalInstallation.Lacks("Coyote"));
}
