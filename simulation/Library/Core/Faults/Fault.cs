using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>What a <see cref="FaultPlayer"/> injects. Every public description of a fault translates to this record.</summary>
/// <param name="Kind">The kind of fault.</param>
/// <param name="Targets">The affected machines.</param>
/// <param name="Duration">Null for a fault that lasts until it is healed.</param>
internal sealed record Fault(MachineFaultKind Kind, IReadOnlyList<Machine> Targets, TimeSpan? Duration)
{
    /// <summary>The other side of a fault of links.</summary>
    public IReadOnlyList<Machine> Others { get; init; } = [];

    /// <summary>Whether a one-way cut blocks what the targets receive, instead of what they send.</summary>
    public bool IsInbound { get; init; }

    /// <summary>Milliseconds of a clog, bytes per second of a slow link, or what <see cref="MachineFaultKind"/> says.</summary>
    public int Amount { get; init; }

    /// <summary>The task or scope to starve; null lets the amount select it.</summary>
    public string? Task { get; init; }

    /// <summary>Whether the player only begins it. Delays and full disks then expire after the duration, and other effects stay.</summary>
    public bool IsDetached { get; init; }

    /// <summary>The record from which it was translated.</summary>
    public object? Source { get; init; }
}
