using LockService;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Testing;
using Xunit;

namespace LockServiceTests;

public sealed class LockTests
{
    [Fact]
    public void No_increment_is_lost() => SimulationTest.Run(async (world, harness) =>
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot((platform, stop) => new LockServer(platform, fencing: true).RunAsync(stop));
        Machine[] clients = [world.AddMachine("alice", new MachineOptions()), world.AddMachine("bob", new MachineOptions())];
        var confirmed = new HashSet<byte>();
        Task[] work = [.. clients.Select(client => client.Boot((platform, stop) => IncrementAsync(platform, confirmed, stop)).Exited)];

        // A seed decides when the first client is paused, and for how long.
        Random random = harness.Random.Get("pause");
        await harness.Clock.DelayAsync(TimeSpan.FromMilliseconds(random.Next(1000)), CancellationToken.None);
        clients[0].Pause();
        await harness.Clock.DelayAsync(TimeSpan.FromMilliseconds(random.Next(3000)), CancellationToken.None);
        clients[0].Resume();
        await Join.AllAsync(work);
        await server.StopAsync(TimeSpan.FromSeconds(10));
    }, options: new SimulationTestOptions { Network = new NetworkOptions { Faults = NetworkFaultOptions.Lite } });

    private static async Task IncrementAsync(IPlatform platform, HashSet<byte> confirmed, CancellationToken stop)
    {
        byte[] value = new byte[1];
        for (int attempt = 0; attempt < 50; attempt++)
        {
            await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(20), stop);
            try
            {
                using var deadline = Deadline.After(platform.Clock, TimeSpan.FromSeconds(5), stop);
                await using IConnection server = await platform.Network.ConnectAsync(LockServer.Address, deadline.Token);
                if (await server.ReadAsync(value, deadline.Token) == 1)
                {
                    platform.Logging.CreateLogger("client").LogInformation("got {Value}", value[0]++);
                    await server.WriteAsync(value, deadline.Token);
                    bool isConfirmed = await server.ReadAsync(value, deadline.Token) == 1;
                    Assert.True(!isConfirmed || confirmed.Add(value[0]), $"two clients made the counter {value[0]}");
                }
            }
            catch (Exception failure) when (failure is IOException or OperationCanceledException)
            {
                // The connection broke or timed out, so the counter may or may not have changed.
            }
        }
    }
}
