using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Phases;

/// <summary>A machine and the program that it runs after each boot. The object outlives crashes, so it can keep state for checks.</summary>
public interface IMachineProgram
{
    /// <summary>The machine that runs the program.</summary>
    Machine Machine { get; }

    /// <summary>Whether the system must survive the loss of this machine's disk.</summary>
    bool MayLoseDisk => false;

    /// <summary>Starts the program on the machine, which is off.</summary>
    void Boot();
}
