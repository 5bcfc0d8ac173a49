using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Demo;

namespace SimGraph.Soak.Scenarios;

/// <summary>Finds and lists scenarios by their names.</summary>
internal static class ScenarioNames
{
    private const string GroupPrefix = "interleavings-";

    public static IScenario Find(IReadOnlyList<IScenario> scenarios, string name) =>
        scenarios.Concat(DemoScenario.All).FirstOrDefault(scenario => scenario.Name == name)
        ?? throw new UsageException(scenarios is []
            ? $"there is no scenario '{name}': {MinimalInstallation.Lacks("the built-in scenarios")}"
            : $"there is no scenario '{name}'; there are: {Join(scenarios)}");

    /// <summary>The names for an error message.</summary>
    public static string Join(IReadOnlyList<IScenario> scenarios) =>
        string.Join(", ", Rows(scenarios, listsAll: false).Select(static row => row.Name));

    public static List<(string Name, string Description)> Rows(IReadOnlyList<IScenario> scenarios, bool listsAll)
    {
        List<(string Name, string Description)> rows =
            [.. scenarios.Where(one => listsAll || !IsGrouped(one)).Select(static one => (one.Name, one.Description))];
        if (scenarios.Count - rows.Count is > 0 and int grouped)
        {
            rows.Add(($"{GroupPrefix}...", $"{grouped} small programs with known races, and their repairs (scenarios --all lists them)"));
        }

        return rows;
    }

    private static bool IsGrouped(IScenario scenario) => scenario.Name.StartsWith(GroupPrefix, StringComparison.Ordinal);
}
