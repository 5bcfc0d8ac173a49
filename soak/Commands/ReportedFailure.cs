using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Guidance;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.Variants;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Commands;

/// <summary>One kind of failure that <c>run</c>, <c>host</c>, <c>explore</c> or <c>guide</c> has found.</summary>
/// <param name="Found">Its first run.</param>
/// <param name="FoundBy">Names that run, and counts the others.</param>
/// <param name="Artifact">The path of that run's recording; null if there is none.</param>
/// <param name="ArtifactProblem">Why there is no recording.</param>
internal sealed record ReportedFailure(FoundFailure Found, string FoundBy, string? Artifact, string? ArtifactProblem)
{
    /// <summary>The options that the run has drawn, if the search has kept them.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Options { get; init; } = [];

    public static ReportedFailure Of(ViolationGroup group, IScenario scenario, string profile)
    {
        RunCommands commands = group switch
        {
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

    public static ReportedFailure Of(GuidedFinding finding, IScenario scenario) => new(
        new FoundFailure(finding.First, finding.Case.Seed, CommandsOf(finding.ArtifactPath, scenario))
        {
            Path = Beside(finding.ArtifactPath),
            Case = finding.Case,
            HasEnded = finding.First.Step > 0,
        },
        $"run {Quantity.Count(finding.FirstRun)}, {(finding.IsFresh ? "a fresh seed" : "a variant")}{More(finding.Runs)}",
        finding.ArtifactPath, finding.ArtifactProblem);

    public static ReportedFailure Of(StrategyFinding finding, string strategy, IScenario scenario) => new(
        new FoundFailure(finding.First, finding.Seed, CommandsOf(finding.ArtifactPath, scenario))
        {
            Path = Beside(finding.ArtifactPath),
            Schedule = finding.ArtifactPath is { } path ? RunArtifact.Load(path) : null,

            // Only the recording has the picks of the strategy.
            HasEnded = finding.ArtifactPath is not null,
        },
        $"{strategy}, at schedule {Quantity.Count(finding.FirstRun)}{More(finding.Runs)}", finding.ArtifactPath, finding.ArtifactProblem);

    private static RunCommands CommandsOf(string? artifact, IScenario scenario) =>
        artifact is null ? new RunCommands(string.Empty) : RunCommands.OfTool(ReproduceCommand.For(artifact, scenario));

    private static string? Beside(string? artifact) => Path.ChangeExtension(artifact, extension: null);

    private static string More(long runs) => runs > 1 ? $", and {Quantity.Count(runs - 1)} more" : string.Empty;
}
