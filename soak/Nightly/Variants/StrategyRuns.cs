using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Soak.Nightly.Variants;

/// <summary>
/// Runs whose seed also selects a strategy. Only fair strategies are used, because polling code exceeds the step limit under others.
/// </summary>
internal sealed class StrategyRuns(IScenario scenario) : ScenarioDecorator<IScenario>(scenario)
{
    public static IChoiceSource ChoicesOf(ulong seed) => (seed % 3) switch
    {
        0 => new RandomWalk(new SeededChoices(seed)),
        1 => new PartialOrderSampling(new SeededChoices(seed)),

        // The length of the run is unknown, so the seed selects how many steps have priorities: 16 to 16,384.
        _ => new FairPriorityChangePoints(new SeededChoices(seed), new StrategyOptions().Depth, 16L << (int)(seed % 11)),
    };

    public override ScenarioOutcome Run(ScenarioRequest request) => Inner.Run(request with { Choices = ChoicesOf(request.Seed) });
}
