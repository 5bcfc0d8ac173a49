using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Commands;

/// <summary>The scenarios that a command line can mean.</summary>
/// <param name="All">What there is.</param>
/// <param name="Name">Of the one that is wanted; null for the only one.</param>
internal sealed record ScenarioChoice(IReadOnlyList<IScenario> All, string? Name)
{
    /// <exception cref="UsageException">There is none of this name, or more than one and no name.</exception>
    public IScenario Wanted => (Name, All) switch
    {
        (null, [IScenario only]) => only,
        (null, _) => throw new UsageException($"say which scenario with --scenario NAME; there are: {ScenariosCommand.Names(All)}"),
        _ => Parsing.Find(All, Name),
    };

    /// <summary>The scenario of a recording.</summary>
    /// <param name="artifact">The recording.</param>
    /// <param name="print">Is given what hosted programs print.</param>
    /// <exception cref="UsageException">There is none of this name, or the hosted programs are gone.</exception>
    public IScenario Of(RunArtifact artifact, Action<string>? print = null)
    {
        bool isOwn = All.Any(one => one.Name == artifact.Scenario);
        return (isOwn ? null : HostedPrograms.Of(artifact, print)) ?? Parsing.Find(All, artifact.Scenario);
    }
}
