using System.Globalization;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>
/// One line of the fault script. <c>At</c> counts from the start of the safety phase. <c>Ordinal</c> selects among the nodes that match
/// <c>Target</c>, modulo their number. The kind defines <c>Amount</c>.
/// </summary>
public sealed record PlannedFault(TimeSpan At, MachineFaultKind Kind, FaultTarget Target, int Ordinal, TimeSpan Duration, int Amount)
{
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{At.TotalSeconds:0.000}s {Kind} {Target}#{Ordinal} for {Duration.TotalSeconds:0.000}s amount {Amount}");
}
