using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>What a campaign keeps of a run until it has been counted and observed.</summary>
/// <param name="Case">A copy of the source's case that repeats the run. If the run was given a plan, it has that plan.</param>
internal sealed record RunDigest(RunCase Case)
{
    private const int WorkOfStart = 200;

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

    /// <summary>The work of the run that has tried in vain to force a deadlock.</summary>
    public long FurtherWork { get; init; }

    /// <summary>A measure of its cost that is the same on every computer: mostly its steps and events.</summary>
    public long Work => WorkOfStart + FurtherWork + (Result is { } result ? result.Steps + result.EventsFired + result.ExtraWork : 0);

    public bool IsSweep => Case.Swept is not null;
}
