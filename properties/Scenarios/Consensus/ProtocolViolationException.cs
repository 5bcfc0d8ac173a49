using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Consensus;

/// <summary>A cluster of cores violated a guarantee of the protocol.</summary>
internal sealed class ProtocolViolationException(ViolationClass violationClass, string what, string details)
    : Exception($"{what}: {details}")
{
    public ViolationClass Class => violationClass;

    /// <summary>The name of the check.</summary>
    public string Name { get; } = $"consensus.{string.Join('-', what.Split([' ', ',', '\''], StringSplitOptions.RemoveEmptyEntries))}";
}
