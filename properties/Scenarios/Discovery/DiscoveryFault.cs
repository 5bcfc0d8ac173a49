using System.Globalization;
using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Discovery;

/// <summary>
/// One line of the fault script. <c>At</c> counts from the start of the safety phase, and <c>Node</c> from 0. The <c>Amount</c> of a clock
/// jump is in seconds.
/// </summary>
public sealed record DiscoveryFault(TimeSpan At, MachineFaultKind Kind, int Node, TimeSpan Duration, int Amount)
{
    /// <summary>Whether the fault cuts links.</summary>
    public bool IsOfLinks => Kind is CutOff or Split or OneWayCut;

    internal static FaultList Supported { get; } = new(
        [Crash, PowerLoss, Stop, Pause, Wipe, Clone, ClockJump, ClockDrift, CutOff, Split, OneWayCut, DnsFailure, DnsStall, Starve],
        (Stop, "Restart"), (CutOff, "Isolate"), (DnsFailure, "NamesFail"), (DnsStall, "NamesHang"));

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture, $"{At.TotalSeconds:0.000}s {Kind} n{Node + 1} for {Duration.TotalSeconds:0.000}s amount {Amount}");
}
