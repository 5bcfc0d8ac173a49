using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>One kind of failure that a campaign has found.</summary>
/// <param name="Found">Its first run.</param>
/// <param name="FoundBy">Names that run, and counts the others.</param>
/// <param name="Artifact">The path of that run's recording; null if there is none.</param>
/// <param name="ArtifactProblem">Why there is no recording.</param>
internal sealed record ReportedFailure(FoundFailure Found, string FoundBy, string? Artifact, string? ArtifactProblem)
{
    /// <summary>The options that the run has drawn.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Options { get; init; } = [];

    public static ReportedFailure Of(ViolationGroup group, IScenario scenario, string profile)
    {
        RunCommands commands = group switch
        {
            { First.Name: ProcessComparison.ViolationName } => new(ReproduceCommand.ForComparison(scenario, profile, group.FirstSeed)),
            { Case.IsPlain: true } => RunCommands.OfTool(ReproduceCommand.For(scenario, profile, group.FirstSeed)),
            { ArtifactPath: { } path } => RunCommands.OfTool(ReproduceCommand.For(path, scenario)),
            _ when Variant.OfSweep(group.Case) is { } sweep =>
                RunCommands.OfTool(ReproduceCommand.ForVariant(scenario, profile, group.FirstSeed, sweep.ToString())),
            _ => new RunCommands(string.Empty),
        };
        var found = FoundFailure.Of(group, commands, Beside(group.ArtifactPath));
        if (group.Case.Choices is not null)
        {
            // Only the recording has the picks of a strategy.
            found = group.ArtifactPath is { } path ? found with { Schedule = RunArtifact.Load(path) } : found with { HasEnded = false };
        }

        return new ReportedFailure(found, group.Case.Describe() + More(group.Runs), group.ArtifactPath, group.ArtifactProblem)
        {
            Options = group.Options,
        };
    }

    private static string? Beside(string? artifact) => Path.ChangeExtension(artifact, extension: null);

    private static string More(long runs) => runs > 1 ? $", and {Quantity.Count(runs - 1)} more" : string.Empty;
}
