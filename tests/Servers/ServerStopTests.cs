using System.Net.Sockets;
using SimGraph.Hosting;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using StackExchange.Redis;
using Xunit;

namespace SimGraph.Tests.Servers;

/// <summary>A stop test gives its program a real server, which suffers the faults of a peer.</summary>
[Collection(ServerRuns.Collection)]
public sealed class ServerStopTests
{
    [Fact]
    public void A_program_that_stops_its_call_passes() => Check(passesToken: true);

    [Fact]
    public void A_call_that_ignores_the_stop_hangs_while_the_server_is_frozen()
    {
        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(static () => Check(passesToken: false));

        Assert.Equal("stop.hangs", failure.Violation?.Name);
    }

    // The peers of the first plan are down.
    [Fact]
    public void A_program_may_give_up_with_the_exception_of_its_client()
    {
        ServerRuns.Require();
        VerdictOnly.Run(3, static () => StopTest.Run(
            static async (_, stop) =>
            {
                await using ConnectionMultiplexer redis = await ConnectionMultiplexer.ConnectAsync("cache");
                await Task.Delay(Timeout.Infinite, stop);
            },
            new() { Setup = static world => world.AddAsync(HostedService.Redis("cache")) }));
    }

    private static void Check(bool passesToken)
    {
        ServerRuns.Require();
        VerdictOnly.Run(20, () => StopTest.Run((_, stop) => PingAsync(passesToken ? stop : default, stop), new()
        {
            Setup = static async world =>
                Environment.SetEnvironmentVariable("Cache", (await world.AddAsync(HostedService.Redis("cache"))).Machine.Name),
        }));
    }

    private static async Task PingAsync(CancellationToken ofCall, CancellationToken stop)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(Environment.GetEnvironmentVariable("Cache")!, 6379, stop);
        while (true)
        {
            await client.GetStream().WriteAsync("PING\r\n"u8.ToArray(), stop);
            await client.GetStream().ReadExactlyAsync(new byte["+PONG\r\n".Length], ofCall);
            await Task.Delay(300, stop);
        }
    }
}
