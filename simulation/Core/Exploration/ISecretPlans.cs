using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Exploration;

/// <summary>A scenario whose plans contain secrets, to which its recordings refer by name.</summary>
internal interface ISecretPlans
{
    /// <summary>Returns the plan of any scenario as its recordings store it.</summary>
    static string Write(IScenario scenario, object plan) => PlanText.Write((scenario as ISecretPlans)?.Conceal(plan) ?? plan);

    object Conceal(object plan);

    /// <exception cref="UsageException">A value is missing.</exception>
    object Reveal(object plan);
}
