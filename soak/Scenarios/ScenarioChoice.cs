using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Scenarios;

/// <summary>The scenarios that a command line can refer to.</summary>
/// <param name="All">All available scenarios.</param>
/// <param name="Name">The name of the requested scenario; null selects the only one.</param>
internal sealed record ScenarioChoice(IReadOnlyList<IScenario> All, string? Name)
{
    /// <summary>Whether the projects of a recording run as they were last built.</summary>
    public bool SkipsBuild { get; init; }

    /// <exception cref="UsageException">No scenario has this name, or there are several and no name is given.</exception>
    public IScenario Wanted => (Name, All) switch
    {
        (null, [IScenario only]) => only,
        (null, _) => throw new UsageException($"say which scenario with --scenario NAME; there are: {ScenarioNames.Join(All)}"),
        _ => ScenarioNames.Find(All, Name),
    };

    /// <summary>The scenario of a recording.</summary>
    /// <param name="artifact">The recording.</param>
    /// <param name="print">Receives the output of hosted programs.</param>
    /// <param name="cancellation">Cancels the build of hosted programs.</param>
    /// <exception cref="UsageException">No scenario has the recorded name, or the hosted programs no longer exist.</exception>
    public IScenario Of(RunArtifact artifact, Action<string>? print, CancellationToken cancellation) =>
        (Has(artifact.Scenario) ? null : HostedPrograms.Of(artifact, print, SkipsBuild, cancellation))
        ?? ScenarioNames.Find(All, artifact.Scenario);

    public bool Has(string name) => All.Any(one => one.Name == name);
}
