using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Testing;

/// <summary>
/// A <see cref="SimulationTest"/> failed. The message has the violation, the events that led to it, and the command that repeats the run.
/// </summary>
public sealed class SimulationFailedException : Exception
{
    internal SimulationFailedException(string message, Violation? violation, ulong? seed)
        : base(SafeText.Of(LocalSecrets.OfProcess.Hide(message)))
    {
        Violation = SecretValues.Hide(violation, LocalSecrets.Hide);
        Seed = seed;
    }

    /// <summary>The violation; null if the test failed because it was inconclusive.</summary>
    public Violation? Violation { get; }

    /// <summary>The seed of the failing run; null if there is no violation.</summary>
    public ulong? Seed { get; }
}
