using System.Text.Json.Serialization;

namespace SimGraph.Simulation.Faults;

/// <summary>One entry of a fault script.</summary>
/// <param name="At">The start time, relative to the start of the run.</param>
/// <param name="Kind">The kind of fault.</param>
/// <param name="Machine">The machine's index in <see cref="IFaultyMachines.Machines"/>.</param>
/// <param name="Other">The index of the machine at the other end of a link, or the amount of a fault that has one.</param>
/// <param name="Duration">How long the fault lasts.</param>
public sealed record MachineFault(TimeSpan At, MachineFaultKind Kind, int Machine, int Other, TimeSpan Duration)
{
    /// <summary>The task or scope that <see cref="MachineFaultKind.Starve"/> holds back; null lets the amount select it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Task { get; init; }
}
