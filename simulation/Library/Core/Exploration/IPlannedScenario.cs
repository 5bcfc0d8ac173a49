namespace SimGraph.Simulation.Exploration;

/// <summary>A scenario that draws a plan before its world exists, and can also run a given plan.</summary>
public interface IPlannedScenario : IScenario
{
    /// <summary>The record type of the scenario's plans.</summary>
    Type PlanType { get; }

    /// <summary>Whether every recording includes the plan, because the scenario's name alone does not determine what to run.</summary>
    bool IsPlanRecorded => false;

    /// <summary>Returns the plan that the request would run.</summary>
    object Plan(ScenarioRequest request);

    /// <summary>Runs a plan. The request's seed and choices decide everything that the plan leaves open.</summary>
    ScenarioOutcome Run(ScenarioRequest request, object plan);
}
