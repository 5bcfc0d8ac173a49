using System.Globalization;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>One line of the operator's script.</summary>
/// <param name="At">The earliest start, relative to the safety phase. A change waits for the previous one.</param>
/// <param name="Kind">The kind of change.</param>
/// <param name="Ordinal">Selects a voter, modulo the number of voters.</param>
public sealed record PlannedChange(TimeSpan At, ChangeKind Kind, int Ordinal)
{
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{At.TotalSeconds:0.000}s {Kind} #{Ordinal}");
}
