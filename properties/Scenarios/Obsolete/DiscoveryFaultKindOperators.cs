using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Discovery;

/// <summary>Compares the kind of a fault with its former name.</summary>
public static class DiscoveryFaultKindOperators
{
    extension(DiscoveryFaultKind)
    {
        public static bool operator ==(MachineFaultKind left, DiscoveryFaultKind right) => left == FaultNames.Parse(right.ToString());

        public static bool operator !=(MachineFaultKind left, DiscoveryFaultKind right) => !(left == right);

        public static bool operator ==(DiscoveryFaultKind left, MachineFaultKind right) => right == left;

        public static bool operator !=(DiscoveryFaultKind left, MachineFaultKind right) => !(right == left);
    }
}
