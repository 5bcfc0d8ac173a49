using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting;

/// <summary>One step of a <see cref="HostedScript"/>. It waits for its time, then for its event, and then acts.</summary>
/// <param name="Action">What the step does.</param>
/// <param name="Targets">
/// The names of the affected services or single replicas. A fault without targets affects the machine of its event.
/// </param>
public sealed record HostedStep(StepAction Action, params IReadOnlyList<string> Targets)
{
    /// <summary>The time to wait after the previous step.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>The event to wait for, if any.</summary>
    public HostedEvent? After { get; init; }

    /// <summary>The kind of a <see cref="StepAction.Fault"/>, or the only kind that a <see cref="StepAction.Heal"/> ends.</summary>
    public MachineFaultKind? Fault { get; init; }

    /// <summary>The other side of a fault of links; if empty, all other machines. A one-way cut blocks what is sent to them.</summary>
    public IReadOnlyList<string> Others { get; init; } = [];

    /// <summary>
    /// How long a fault lasts, which the script waits for; without it, the fault lasts until it is healed, and the script continues at
    /// once. For other actions, their timeout.
    /// </summary>
    public TimeSpan? Duration { get; init; }

    /// <summary>Milliseconds of a clock jump or a clog, parts per million of a drift, or bytes per second of a slow link.</summary>
    public int Amount { get; init; }

    /// <summary>The program to start instead of the service's own.</summary>
    public HostedProgram? Program { get; init; }

    /// <summary>The exit code that <see cref="StepAction.Run"/> expects; null for any code that the service tolerates, or 0.</summary>
    public int? ExitCode { get; init; } = 0;

    /// <summary>Whether <see cref="StepAction.Run"/> is repeated after a tolerated exit code.</summary>
    public bool Repeats { get; init; }

    /// <summary>
    /// Whether exit code 0 of <see cref="StepAction.Run"/> ends the script, so that the later steps run only after a failure.
    /// <see cref="ExitCode"/> must be null.
    /// </summary>
    public bool EndsScriptOnSuccess { get; init; }
}
