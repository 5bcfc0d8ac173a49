using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Conformance;

/// <summary>
/// Runs the message socket contract against the simulator under several schedules. A leaked resource fails the test: the machines are
/// stopped at the end, and their ledgers must be empty.
/// </summary>
public sealed class SimulatedMessageConformance : MessageConformance
{
    private const int Schedules = 6;

    protected override int LargeMessageBytes => 4 * 1024;

    protected override string HostOf(IPlatform platform) => platform.MachineName;

    protected override Task RunAsync(Func<IPlatform, IPlatform, Task> body)
    {
        for (ulong seed = 0; seed < Schedules; seed++)
        {
            RunResult result = Worlds.Run(seed, async (world, _) =>
            {
                (Machine server, IPlatform serverPlatform) = await Worlds.BootIdleAsync(world, "server");
                (Machine client, IPlatform clientPlatform) = await Worlds.BootIdleAsync(world, "client");
                await body(serverPlatform, clientPlatform);
                await client.StopAsync(Worlds.StopTimeout);
                await server.StopAsync(Worlds.StopTimeout);
            });
            Assert.Null(result.Violation);
        }

        return Task.CompletedTask;
    }
}
