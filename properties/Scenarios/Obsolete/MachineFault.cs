using Current = SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Faults;

[Obsolete("Use SimGraph.Simulation.Faults.MachineFault.")]
public sealed record MachineFault(TimeSpan At, MachineFaultKind Kind, int Machine, int Other, TimeSpan Duration)
{
    /// <summary>Lets the faults of a plan be written with this type, as in generated regression tests.</summary>
    public static implicit operator Current.MachineFault(MachineFault fault) =>
        new(fault.At, Current.FaultNames.Parse(fault.Kind.ToString()), fault.Machine, fault.Other, fault.Duration);
}
