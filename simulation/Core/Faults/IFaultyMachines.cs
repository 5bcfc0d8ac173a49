using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>The machines of a run, for the script of its faults.</summary>
public interface IFaultyMachines
{
    /// <summary>In an order that is the same in every run of a plan.</summary>
    IReadOnlyList<Machine> Machines { get; }

    /// <summary>Whether the system must bear the loss of its disk.</summary>
    bool MayLoseDisk(Machine machine);

    /// <summary>Boots a machine if it is off.</summary>
    void Boot(Machine machine);
}
