using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties;

/// <summary>The strict checks that this system's programs must pass on every machine.</summary>
internal static class StrictMachines
{
    public static MachineOptions Options { get; } = new()
    {
        RequiresStopTokens = true,
        ChangesAreAwaited = true,
        CallsAreAwaited = true,
        ReordersNames = true,
        ReportsObligations = true,
    };
}
