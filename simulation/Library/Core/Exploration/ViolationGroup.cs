using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// Violations with the same class, name, and invariant or task, which probably share one defect, and the first run that has one.
/// </summary>
public sealed record ViolationGroup
{
    /// <summary>The smallest seed with this violation.</summary>
    public required ulong FirstSeed { get; init; }

    /// <summary>The violation in the first seed's run.</summary>
    public required Violation First { get; init; }

    /// <summary>The options drawn for the first seed's run.</summary>
    public required IReadOnlyList<KeyValuePair<string, string>> Options { get; init; }

    /// <summary>The hash of the first seed's run.</summary>
    public required ulong Hash { get; init; }

    /// <summary>The number of runs with this violation.</summary>
    public required long Runs { get; init; }

    /// <summary>The path of the first run's artifact; null if there is none.</summary>
    public string? ArtifactPath { get; init; }

    /// <summary>Why there is no artifact; null if there is one, or none was requested.</summary>
    public string? ArtifactProblem { get; init; }

    /// <summary>The case that showed the violation first.</summary>
    internal RunCase Case { get => field ?? new RunCase(FirstSeed); init; }

    /// <summary>Its seed and plan; null if the seed has drawn the plan.</summary>
    internal FailingCase? GivenCase { get => field ?? (Case.Plan is { } plan ? FailingCase.Of(FirstSeed, plan) : null); init; }

    /// <summary>The earliest of its simplest runs; null if no campaign has counted them.</summary>
    internal (RunCase Case, Violation Violation, RunSize Size)? Simplest { get; init; }

    /// <summary>The first run; null if another process cannot repeat it.</summary>
    internal RunSample? Sample { get; init; }

    /// <summary>Whether a replay is worth trying: false when the run did not end, or never began.</summary>
    internal bool CanRunAgain { get; init; } = true;

    internal bool IsRepeatable => CanRunAgain && First.Class != ViolationClass.Nondeterminism;

    /// <summary>The commands that repeat the first run.</summary>
    internal RunCommands Commands { get; init; } = new(string.Empty);

    /// <summary>The path, without an extension, for its page and its shrunk recording; null to write no files, and not to shrink.</summary>
    internal string? ReportPath { get; init; }

    /// <summary>Its recording, if a strategy has scheduled it. Such a run is not shrunk: the picks mean nothing in another run.</summary>
    internal RunArtifact? Schedule { get; init; }

    /// <summary>Returns the group of a single run that has ended outside a campaign.</summary>
    internal static ViolationGroup OfRun(Violation violation, ulong seed, RunCommands commands) =>
        new() { FirstSeed = seed, First = violation, Options = [], Hash = 0, Runs = 1, Commands = commands };

    /// <summary>Prepares the group of a campaign for its report. There, a run whose process has crashed has no hash.</summary>
    internal ViolationGroup ForReport(RunCommands commands, string? path) =>
        this with { Commands = commands, ReportPath = path, CanRunAgain = CanRunAgain && Hash != 0 };
}
