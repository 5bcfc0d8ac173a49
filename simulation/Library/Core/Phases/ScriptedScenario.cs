using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Phases;

/// <summary>A scenario whose world has the network and the chance points of its plan.</summary>
/// <typeparam name="TPlan">An immutable record.</typeparam>
public abstract class ScriptedScenario<TPlan> : WorldScenario<TPlan>
    where TPlan : class, IScriptedPlan
{
    /// <inheritdoc/>
    protected override WorldOptions Configure(WorldOptions options, TPlan plan)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(plan);
        return options with { Network = plan.Network, ChancePoints = plan.ChancePoints };
    }
}
