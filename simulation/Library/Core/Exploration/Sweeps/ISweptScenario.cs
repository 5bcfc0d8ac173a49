namespace SimGraph.Simulation.Exploration.Sweeps;

/// <summary>A scenario with its own kind of sweeps. The runs that its planner sees have <see cref="ScenarioRequest.Windows"/>.</summary>
internal interface ISweptScenario : IPlannedScenario
{
    /// <summary>Returns null if the profile has no sweeps.</summary>
    ISweepPlanner? CreatePlanner(string profile);

    /// <summary>Changes the plan that a seed has drawn. Soak sessions store the text, to repeat the sweep in later builds.</summary>
    /// <exception cref="UsageException">The text is not a <see cref="RunCase.Swept"/> of this scenario.</exception>
    object AddSweep(object plan, string sweep);
}
