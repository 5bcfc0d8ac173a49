using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>The machines that a fault script acts on.</summary>
public interface IFaultyMachines
{
    /// <summary>The machines, in the same order in every run of a plan.</summary>
    IReadOnlyList<Machine> Machines { get; }

    /// <summary>Whether the system must survive the loss of this machine's disk.</summary>
    bool MayLoseDisk(Machine machine);

    /// <summary>Boots a machine if it is off.</summary>
    void Boot(Machine machine);
}
