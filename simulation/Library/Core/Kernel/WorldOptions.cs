using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

/// <summary>The settings of one run, apart from its scenario.</summary>
public sealed record WorldOptions
{
    /// <summary>Identifies the run and, with the default choices, determines it.</summary>
    public ulong Seed { get; init; }

    /// <summary>Answers the run's choices; seeded by <see cref="Seed"/> when null.</summary>
    public IChoiceSource? Choices { get; init; }

    /// <summary>The step limit of the run. Default 50 million.</summary>
    public long StepsMax { get; init; } = 50_000_000;

    /// <summary>
    /// The virtual time limit of the run. By default 24 hours. That grows to at most two years while the run has had few events, or while
    /// the scenario itself waits for an hour or more.
    /// </summary>
    public TimeSpan VirtualTimeMax
    {
        get;
        init => (field, HasOwnTimeMax) = (value, true);
    } = TimeSpan.FromHours(24);

    /// <summary>Whether chance points in the code (<c>Buggify</c>) fire. Default true.</summary>
    public bool ChancePoints { get; init; } = true;

    /// <summary>Whether ledger entries and trace events keep the stacks that created them, for reports. This is slow.</summary>
    public bool CaptureStacks { get; init; }

    /// <summary>Receives every trace event. Event text is formatted only if a listener is set.</summary>
    public Action<TraceRecord>? TraceListener { get; init; }

    /// <summary>Stops the run before this step, without a violation, so that its state can be inspected. Default none.</summary>
    public long StopAtStep { get; init; } = long.MaxValue;

    /// <summary>How the network behaves.</summary>
    public NetworkOptions Network { get; init; } = new();

    /// <summary>Breaks into an attached debugger before this step, then continues. Default none.</summary>
    public long BreakAtStep { get; init; } = long.MaxValue;

    /// <summary>
    /// Aborts the run without a violation; the run then counts as stopped. Checked about every thousand steps. It does not affect the
    /// outcome of a run that completes.
    /// </summary>
    public CancellationToken Abort { get; init; }

    internal bool HasOwnTimeMax { get; private init; }

    /// <summary>Whether the world hosts unmodified programs, whose threads and timers are simulated below the base library.</summary>
    internal bool HostsPrograms { get; init; }

    /// <summary>
    /// Whether the world follows every .NET task, to find forgotten async methods and unobserved exceptions, and to run the work of the
    /// thread pool as steps. Without that, such work is an escape, and an await of a task is cheaper.
    /// </summary>
    internal bool TracksTasks { get; init; } = true;

    /// <summary>How long one step may compute, without the delays of a busy machine.</summary>
    internal TimeSpan StepTimeMax { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The first step in which <see cref="CaptureStacks"/> applies.</summary>
    internal long StacksFromStep { get; init; }

    /// <summary>The wall time at which the run starts.</summary>
    internal DateTimeOffset Start { get; init; } = World.Epoch;

    /// <summary>How the run differs from the one that the other options determine; null for not at all.</summary>
    internal RunVariation? Variation { get; init; }

    /// <summary>Collects the points at which sweeps can inject faults. It does not change the run.</summary>
    internal RunWindows? Windows { get; init; }

    /// <summary>Supplies the faults of <see cref="Faults.RandomFaults"/>; null to draw them.</summary>
    internal RandomFaultSource? RandomFaults { get; init; }

    /// <summary>Says which work of a machine's program grows. Null if the program cannot be repeated.</summary>
    internal Func<Machine, Growth>? Growth { get; init; }

    /// <summary>The machine whose process outlives its program, in the world of a <see cref="RepeatedScenario"/>.</summary>
    internal (string Machine, GrowthWatch Watch)? Repeated { get; init; }

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(StepsMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(VirtualTimeMax, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(StopAtStep, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(BreakAtStep, 0);
    }
}
