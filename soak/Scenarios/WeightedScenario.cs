using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Scenarios;

/// <summary>A scenario of a mix, in which it gets CPU time in proportion to its weight.</summary>
internal sealed record WeightedScenario(IScenario Scenario, int Weight)
{
    /// <summary>Returns the scenarios that a table lists, in its order.</summary>
    public static WeightedScenario[] Select(IReadOnlyList<(string Scenario, int Weight)> table, IReadOnlyList<IScenario> scenarios) =>
    [
        .. from row in table
           join scenario in scenarios on row.Scenario equals scenario.Name
           select new WeightedScenario(scenario, row.Weight),
    ];
}
