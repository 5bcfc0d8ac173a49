using System.Net;
using Garnet;
using Garnet.client;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>A server of Garnet that goes down between the increments of a client. Its log has the default device and sizes.</summary>
public sealed class GarnetTests
{
    private const string Lost = "acknowledged increments are lost";

    // The default device opens its files with O_DIRECT, but without O_DSYNC, and never flushes them.
    private static readonly ExpectedFailure Bug = new("scenario.TrueException", Lost);

    [Fact]
    public void Acknowledged_increments_survive_a_crash() => PackageTest.Passes(static async (world, _) =>
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot(static (_, stop) => RunServerAsync([], stop));
        Assert.Equal((1, 2, 3), await IncrementAsync());
        server.Crash();

        // By default Garnet stores nothing, so the count begins again.
        await CountAcrossAsync(server, server.Crash);
    });

    [Fact]
    public void A_power_loss_destroys_acknowledged_increments() => PackageTest.Finds(Bug, static (world, _) =>
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        return CountAcrossAsync(server, server.PowerLoss);
    });

    private static async Task CountAcrossAsync(Machine server, Action fail)
    {
        server.Boot(static (_, stop) => RunServerAsync(["--aof", "--aof-commit-wait", "--recover"], stop));
        Assert.Equal((1, 2, 3), await IncrementAsync());
        fail();
        server.Restart();
        Assert.True(await IncrementAsync() == (4, 5, 6), Lost);
        await server.StopAsync(TimeSpan.FromSeconds(60));
    }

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
