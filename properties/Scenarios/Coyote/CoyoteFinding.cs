using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Coyote;

/// <summary>The result of an exploration with Coyote.</summary>
public sealed record CoyoteFinding
{
    /// <summary>The number of runs, including the failing one.</summary>
    public required int Runs { get; init; }

    /// <summary>Coyote's seed for the last run, which is the failing run if there is one.</summary>
    public required uint Seed { get; init; }

    /// <summary>The result of the last run, which is the failing run if there is one. Null if that run did not finish.</summary>
    public required RunResult? Result { get; init; }

    /// <summary>The choices of the failing run, for this project's own replay and shrinking; null if none failed.</summary>
    internal ChoiceRecording? Choices { get; init; }

    /// <summary>Coyote's report of the failure; null if none failed.</summary>
    public string? Report { get; init; }

    /// <summary>Coyote's own trace of the failing run; null if none failed.</summary>
    public string? Trace { get; init; }

    /// <summary>Coyote's statistics for the runs of its last engine.</summary>
    public string Statistics { get; init; } = string.Empty;

    public bool Failed => Report is not null;
}
