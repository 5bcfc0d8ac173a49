using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration.Processes;

/// <summary>A run that another process can repeat, and how it ended.</summary>
/// <param name="Seed">Its seed.</param>
/// <param name="Swept">See <see cref="RunCase.Swept"/>.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="Steps">Its number of steps.</param>
internal sealed record RunSample(ulong Seed, string? Swept, ulong Hash, long Steps)
{
    public RunCase Case => new(Seed) { Swept = Swept };

    /// <summary>Returns null if the run has no result, or if a strategy has decided the run.</summary>
    public static RunSample? Of(RunCase run, RunResult? result) =>
        result is not null && (run.IsPlain || run is { Swept: not null, Choices: null })
            ? new(run.Seed, run.Swept, result.Hash, result.Steps) : null;
}
