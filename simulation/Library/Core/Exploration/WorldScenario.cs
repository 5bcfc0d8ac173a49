using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>A scenario in which each run is one world, built from a plan.</summary>
/// <typeparam name="TPlan">An immutable record; its properties may be records, and lists of records.</typeparam>
public abstract class WorldScenario<TPlan> : PlannedScenario<TPlan>
    where TPlan : class
{
    /// <inheritdoc/>
    public override ScenarioOutcome Run(ScenarioRequest request, TPlan plan)
    {
        ArgumentNullException.ThrowIfNull(request);
        return Run(request.ToWorldOptions(), plan);
    }

    /// <summary>Runs a given plan.</summary>
    public ScenarioOutcome Run(WorldOptions options, TPlan plan) =>
        Run(options, plan, (world, harness) => PlayAsync(world, harness, plan));

    /// <summary>Runs a given plan with a custom scenario body.</summary>
    protected ScenarioOutcome Run(WorldOptions options, TPlan plan, Func<World, IPlatform, Task> play)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(plan);
        return new ScenarioOutcome(new World(Configure(options, plan)).Run(play), PlanListing.Of(plan));
    }

    /// <summary>Applies the plan to the world's options.</summary>
    protected virtual WorldOptions Configure(WorldOptions options, TPlan plan) => options;

    /// <summary>The body of one run.</summary>
    protected abstract Task PlayAsync(World world, IPlatform harness, TPlan plan);
}
