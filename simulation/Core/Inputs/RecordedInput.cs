using SimGraph.Runtime.Probes;

namespace SimGraph.Simulation.Inputs;

/// <summary>One recorded call to a component.</summary>
public sealed record RecordedInput
{
    /// <summary>The machine of the component.</summary>
    public required string Machine { get; init; }

    /// <summary>The kind of component.</summary>
    public required string Component { get; init; }

    /// <summary>Distinguishes components of the same kind on one machine.</summary>
    public required string Name { get; init; }

    /// <summary>The instance number, from 1. It increases each time any component of the machine is opened.</summary>
    public required int Life { get; init; }

    /// <summary>The calling task's path and number, since several tasks may have the same path.</summary>
    public required string Caller { get; init; }

    /// <summary>Step of the run.</summary>
    public required long Step { get; init; }

    /// <summary>Virtual time since the run began.</summary>
    public required TimeSpan At { get; init; }

    /// <summary>The operation that was called.</summary>
    public required string Call { get; init; }

    /// <summary>Sizes, indexes and counts.</summary>
    public required IReadOnlyList<InputArgument> Arguments { get; init; }

    /// <summary>Completes when the call does; null if the call has already completed. Inspect it, but never await it.</summary>
    public Task? Answer { get; init; }
}
