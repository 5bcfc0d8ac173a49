using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Compares the kind of a fault with its former name.</summary>
public static class FaultKindOperators
{
    extension(FaultKind)
    {
        public static bool operator ==(MachineFaultKind left, FaultKind right) => left == FaultNames.Parse(right.ToString());

        public static bool operator !=(MachineFaultKind left, FaultKind right) => !(left == right);

        public static bool operator ==(FaultKind left, MachineFaultKind right) => right == left;

        public static bool operator !=(FaultKind left, MachineFaultKind right) => !(right == left);
    }
}
