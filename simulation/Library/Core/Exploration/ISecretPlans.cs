namespace SimGraph.Simulation.Exploration;

/// <summary>A scenario whose plans contain secrets, to which its recordings refer by name.</summary>
internal interface ISecretPlans
{
    object Conceal(object plan);

    /// <exception cref="UsageException">A value is missing.</exception>
    object Reveal(object plan);
}
