using SimGraph.Simulation.Exploration;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Scenarios;

/// <summary>The scenarios that a command line can refer to.</summary>
/// <param name="All">All available scenarios.</param>
/// <param name="Name">The name of the requested scenario; null selects the only one, or else the only class.</param>
internal sealed record ScenarioChoice(IReadOnlyList<IScenario> All, string? Name)
{
    /// <summary>Whether the projects of a recording run as they were last built.</summary>
    public bool SkipsBuild { get; init; }

    /// <exception cref="UsageException">No scenario has this name, or there are several and no name is given.</exception>
    public IScenario Wanted => (Name, All) switch
    {
        (null, [IScenario only]) => only,
        (null, _) when All.Where(static one => one is not TestScenario).ToArray() is [IScenario onlyClass] => onlyClass,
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

    /// <inheritdoc cref="TestScenario.Adopt"/>
    public RunArtifact Adopt(RunArtifact recording) =>
        All.Any(static one => one is TestScenario) ? TestScenario.Adopt(recording, All, Name is null ? null : Wanted) : recording;

    public bool Has(string name) => All.Any(one => one.Name == name);
}
