using KeyValueServer;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Packaging;

public sealed class KeyValueServerSampleTests
{
    [Fact, Nightly("seeds")]
    public void No_confirmed_write_is_lost() => SimulationTest.Run((world, harness) => PlayAsync(world, harness, flushes: true));

    [Fact, Slow]
    public void Without_flushes_a_power_loss_loses_confirmed_writes() => Assert.Contains(
        "history.not-linearizable",
        Assert.Throws<SimulationFailedException>(
            () => SimulationTest.Run((world, harness) => PlayAsync(world, harness, flushes: false), RealTime.NoTimeout)).Message,
        StringComparison.Ordinal);

    private static async Task PlayAsync(World world, IPlatform harness, bool flushes)
    {
        var history = new KeyValueHistory(world);
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot((platform, stop) => StoreServer.RunAsync(platform, flushes, stop));
        world.AddMachine("alice", new MachineOptions()).Boot((platform, stop) => WorkAsync(platform, "alice", history, stop));
        world.AddMachine("bob", new MachineOptions()).Boot((platform, stop) => WorkAsync(platform, "bob", history, stop));
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(30), server);
        foreach (Machine machine in world.Machines)
        {
            await machine.StopAsync(TimeSpan.FromSeconds(10));
        }

        history.Check();
    }

    private static async Task WorkAsync(IPlatform platform, string name, KeyValueHistory history, CancellationToken stop)
    {
        for (int number = 0; ; number++)
        {
            await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(100), stop);
            try
            {
                await (number % 2 == 0
                    ? history.GetAsync(name, "key", () => StoreServer.RequestAsync(platform, "key", stop))
                    : history.PutAsync(
                        name, "key", $"{name}{number}", () => StoreServer.RequestAsync(platform, $"key={name}{number}", stop)));
            }
            catch (IOException)
            {
                // No response: the write may or may not have been applied.
            }
        }
    }
}
