using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Demo;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Scenarios;

/// <summary>Finds and lists scenarios by their names.</summary>
internal static class ScenarioNames
{
    public static IScenario Find(IReadOnlyList<IScenario> scenarios, string name) =>
        scenarios.Concat(DemoScenario.All).FirstOrDefault(scenario => scenario.Name == name) ?? FindTest(scenarios, name)
        ?? throw new UsageException($"there is no scenario '{name}'; there are: {Join(scenarios)}");

    /// <summary>The name of a test is long, so any part that only one test has will do. Returns null if there is no such test.</summary>
    public static IScenario? FindTest(IReadOnlyList<IScenario> scenarios, string part) =>
        scenarios.OfType<TestScenario>().Where(test => test.Name.Contains(part, StringComparison.OrdinalIgnoreCase)).ToArray() is [var only]
            ? only : null;

    /// <summary>The names for an error message.</summary>
    public static string Join(IReadOnlyList<IScenario> scenarios) =>
        string.Join(", ", Rows(scenarios, listsAll: false).Select(static row => row.Name));

    public static List<(string Name, string Description)> Rows(IReadOnlyList<IScenario> scenarios, bool listsAll)
    {
        List<(string Name, string Description)> rows =
            [.. scenarios.Where(one => listsAll || !IsGrouped(one)).Select(static one => (one.Name, one.Description))];
        if (scenarios.Count - rows.Count is > 0 and int grouped)
        {
            rows.Add(("interleavings-...", $"{grouped} small programs with known races, and their repairs (scenarios --all lists them)"));
        }

        return rows;
    }

    // This project does not reference the built-in scenarios, so it knows this class only by its name.
    private static bool IsGrouped(IScenario scenario) =>
        scenario.GetType().FullName == "SimGraph.Properties.Interleavings.InterleavingScenario";
}
