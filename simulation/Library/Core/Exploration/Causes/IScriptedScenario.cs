using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>A scenario that draws its steps while it runs. Shrinking lists them in a script, which leaves nothing to chance.</summary>
internal interface IScriptedScenario : IShrinkingScenario
{
    bool HasScript(object plan);

    /// <summary>The faults and operations of a plan with a script. The subject of each is a noun phrase.</summary>
    IEnumerable<PlanElement> ElementsOf(object plan);
}
