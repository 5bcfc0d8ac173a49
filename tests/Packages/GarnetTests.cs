using System.Net;
using Garnet;
using Garnet.client;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>A server of Garnet that loses power between the increments of a client.</summary>
public sealed class GarnetTests
{
    [Fact]
    public void Acknowledged_increments_survive_a_power_loss() => PackageTest.Passes("Garnet", static async (world, _) =>
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot(static (_, stop) => RunServerAsync([], stop));
        Assert.Equal((1, 2, 3), await IncrementAsync());
        server.PowerLoss();

        // By default Garnet stores nothing, so the count begins again. The log has the default device and sizes.
        server.Boot(static (_, stop) => RunServerAsync(["--aof", "--aof-commit-wait", "--recover"], stop));
        Assert.Equal((1, 2, 3), await IncrementAsync());
        server.PowerLoss();
        server.Restart();
        Assert.Equal((4, 5, 6), await IncrementAsync());
        await server.StopAsync(TimeSpan.FromSeconds(60));
    });

    private static async Task RunServerAsync(string[] options, CancellationToken stop)
    {
        // Without an address, Garnet serves only its own machine.
        using var server = new GarnetServer(["--bind", "0.0.0.0", .. options]);
        server.Start();
        await Task.Delay(Timeout.Infinite, stop);
    }

    private static async Task<(long, long, long)> IncrementAsync()
    {
        await Task.Delay(TimeSpan.FromSeconds(2));
        using var client = new GarnetClient(new IPEndPoint((await Dns.GetHostAddressesAsync("server"))[0], 6379));
        await client.ConnectAsync();
        return (await client.StringIncrement("count"), await client.StringIncrement("count"), await client.StringIncrement("count"));
    }
}
