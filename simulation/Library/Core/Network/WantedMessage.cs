using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

/// <summary>Describes the message that a scenario waits for.</summary>
/// <param name="From">Its sender.</param>
/// <param name="To">Its receiver.</param>
/// <param name="Part">Bytes that it contains.</param>
internal sealed record WantedMessage(Machine From, Machine To, byte[] Part)
{
    public TaskCompletionSource<HeldMessage> Held { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
}
