using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>What a campaign keeps of a run until it has been counted and observed.</summary>
/// <param name="Case">A copy of the source's case that repeats the run. If the run was given a plan, it has that plan.</param>
internal sealed record RunDigest(RunCase Case)
{
    /// <summary>Null in a campaign without sweeps.</summary>
    public RunWindows? Windows { get; init; }

    /// <summary>Null when the run threw or did not end.</summary>
    public ScenarioOutcome? Outcome { get; init; }

    public RunResult? Result => Outcome?.Result;

    public Violation? Violation { get; init; }

    /// <summary>What the scenario threw, if that is the violation.</summary>
    public Exception? Exception { get; init; }

    /// <summary>Steps of the second run; -1 when there was none.</summary>
    public long RepeatedSteps { get; init; } = -1;

    public bool Unfinished { get => field || Result is { Stopped: true }; init; }

    public bool IsSweep => Case.Swept is not null;
}
