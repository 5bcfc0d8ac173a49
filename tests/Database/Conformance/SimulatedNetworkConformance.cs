using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Conformance;

/// <summary>
/// Runs the network contract against the simulator with faults disabled, under several schedules. A leaked resource fails the test: the
/// machines are stopped at the end, and their ledgers must be empty.
/// </summary>
public sealed class SimulatedNetworkConformance : NetworkConformance
{
    private const int Schedules = 10;

    protected override int Backlog => 64;

    protected override int LargeTransferBytes => 1024 * 1024;

    protected override string HostOf(IPlatform platform) => platform.MachineName;

    protected override Task RunAsync(Func<IPlatform, IPlatform, Task> body)
    {
        for (ulong seed = 0; seed < Schedules; seed++)
        {
            RunResult result = Worlds.Run(
                seed,
                async (world, _) =>
                {
                    (Machine server, IPlatform serverPlatform) = await Worlds.BootIdleAsync(world, "server");
                    (Machine client, IPlatform clientPlatform) = await Worlds.BootIdleAsync(world, "client");
                    await body(serverPlatform, clientPlatform);
                    await client.StopAsync(Worlds.StopTimeout);
                    await server.StopAsync(Worlds.StopTimeout);
                },
                options => options with { Network = new NetworkOptions { BacklogConnections = Backlog, PendingReadResets = true } });
            Assert.Null(result.Violation);
            Assert.Empty(result.Faults);
        }

        return Task.CompletedTask;
    }
}
