using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The options that select the scenario.</summary>
/// <param name="own">The built-in scenarios.</param>
internal sealed class ScenarioArguments(IReadOnlyList<IScenario> own)
{
    public Option<string?> Assembly { get; } = new("--assembly")
    {
        Description = "Take the scenarios of this assembly: those of its tests, and its public classes that implement IScenario.",
        HelpName = "FILE.dll",
    };

    public Option<string> Scenario { get; } = Parsing.ScenarioOption();

    public bool IsDefault(ParseResult parsed) => parsed.GetValue(Assembly) is null && parsed.GetResult(Scenario) is not { Implicit: false };

    /// <exception cref="UsageException">The assembly cannot be used.</exception>
    public ScenarioChoice Of(ParseResult parsed)
    {
        if (parsed.GetValue(Assembly) is not { } path)
        {
            return new ScenarioChoice(own, parsed.GetValue(Scenario));
        }

        // The default scenario is a built-in one, so it does not apply to another assembly.
        bool isNamed = parsed.GetResult(Scenario) is { Implicit: false };
        return ScenarioChoice.OfAssembly(path, parsed.InvocationConfiguration.Error, isNamed ? parsed.GetValue(Scenario) : null);
    }
}
