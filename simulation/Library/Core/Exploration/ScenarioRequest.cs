using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration;

/// <summary>Selects a run of a scenario, and how to observe it.</summary>
public sealed record ScenarioRequest
{
    /// <summary>The seed that identifies the run.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The fault profile; one of <see cref="Profiles"/>.</summary>
    public string Profile { get; init; } = Profiles.Swarm;

    /// <summary>Answers the run's choices; seeded by <see cref="Seed"/> when null.</summary>
    public IChoiceSource? Choices { get; init; }

    /// <summary>Receives every trace event.</summary>
    public Action<TraceRecord>? TraceListener { get; init; }

    /// <summary>Receives the client history, line by line, after the run. A scenario without clients never calls it.</summary>
    public Action<string>? HistoryListener { get; init; }

    /// <summary>Whether leak reports show where the leaked resource was created, and events where they arose. This is slow.</summary>
    public bool CaptureStacks { get; init; }

    /// <summary>Stops the run before this step.</summary>
    public long StopAtStep { get; init; } = long.MaxValue;

    /// <summary>Breaks into an attached debugger before this step.</summary>
    public long BreakAtStep { get; init; } = long.MaxValue;

    /// <summary>Aborts the run when cancelled.</summary>
    public CancellationToken Abort { get; init; }

    /// <summary>How the run differs from the one that the seed, the profile and the choices determine; null for not at all.</summary>
    internal RunVariation? Variation { get; init; }

    /// <summary>Collects the points at which sweeps can inject faults. It does not change the run.</summary>
    internal RunWindows? Windows { get; init; }

    /// <summary>Receives true when a run of tests begins to load an assembly into its process, and false afterwards.</summary>
    internal Action<bool>? LoadListener { get; init; }

    /// <summary>See <see cref="WorldOptions.StacksFromStep"/>.</summary>
    internal long StacksFromStep { get; init; }

    /// <summary>Creates the world options for this request. A scenario adds its own limits with a <c>with</c> expression.</summary>
    public WorldOptions ToWorldOptions() => new()
    {
        Seed = Seed,
        Choices = Choices,
        TraceListener = TraceListener,
        CaptureStacks = CaptureStacks,
        StacksFromStep = StacksFromStep,
        StopAtStep = StopAtStep,
        BreakAtStep = BreakAtStep,
        Abort = Abort,
        Variation = Variation,
        Windows = Windows,
    };
}
