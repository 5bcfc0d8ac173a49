using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Tests.Hosting.Sockets;

/// <summary>A program without threads, whose sockets a test calls directly.</summary>
internal sealed class KernelProgram(Machine machine, IPlatform platform, SharedKernel shared) : MachineProgram(machine, platform, shared)
{
    /// <summary>When a socket of the program last reported an error.</summary>
    public TimeSpan? FailedAt { get; private set; }

    public override void CheckWaits()
    {
    }

    public override void OnEvents(HostedSocket socket, SocketEvents events) =>
        FailedAt = events.HasFlag(SocketEvents.Error) ? Machine.World.Now : FailedAt;
}
