using System.Text.Json.Serialization;

namespace SimGraph.Simulation.Faults;

/// <summary>The faults of one call of <see cref="RandomFaults"/>. Times count from the call, and machines are its arguments.</summary>
internal sealed record RandomFaultPlan
{
    public IReadOnlyList<MachineFault> Faults { get; init; } = [];

    public IReadOnlyList<TriggeredFault<MachineFaultKind>> Triggers { get; init; } = [];

    /// <summary>The faults of the run's next call; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RandomFaultPlan? Next { get; init; }
}
