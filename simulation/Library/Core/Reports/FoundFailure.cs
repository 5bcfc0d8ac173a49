using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Reports;

/// <summary>A failing run as a search has found it, without its events.</summary>
/// <param name="Violation">Its violation.</param>
/// <param name="Seed">Its seed.</param>
/// <param name="Commands">The commands that repeat it.</param>
internal sealed record FoundFailure(Violation Violation, ulong Seed, RunCommands Commands)
{
    /// <summary>The path, without an extension, for its page and its shrunk recording; null to write no files, and not to shrink.</summary>
    public string? Path { get; init; }

    /// <summary>Its plan, if the seed has not drawn it.</summary>
    public FailingCase? Case { get; init; }

    /// <summary>Its recording, if a strategy has scheduled it. Such a run is not shrunk: the picks mean nothing in another run.</summary>
    public RunArtifact? Schedule { get; init; }

    /// <summary>False if a step of the run did not end, or if its process crashed.</summary>
    public bool HasEnded { get; init; } = true;

    public bool IsRepeatable => HasEnded && Violation.Class != ViolationClass.Nondeterminism;

    public static FoundFailure Of(ViolationGroup group, RunCommands commands, string? path) =>
        new(group.First, group.FirstSeed, commands)
        {
            Path = path,
            Case = group.GivenCase,
            HasEnded = group is { CanRunAgain: true, Hash: not 0 },
        };
}
