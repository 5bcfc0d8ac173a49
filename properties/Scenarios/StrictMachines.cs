using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties;

/// <summary>What the programs of this system are held to on every machine.</summary>
internal static class StrictMachines
{
    public static MachineOptions Options { get; } = new() { StopsAreHeard = true, ChangesAreAwaited = true, CallsAreAwaited = true };
}
