using SimGraph.Coyote;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimulatedTests1;

public sealed class CounterTests
{
    /// <summary>The simulator runs the server and a client, and cuts the power at a moment that the seed selects.</summary>
    [Fact]
    public void No_number_is_sent_twice() => SimulationTest.Run(new CounterScenario(), options: new() { Seeds = 500 });

    /// <summary>FsCheck stops the server at generated moments, while clients use it and something fails.</summary>
    [Fact]
    public void No_task_outlives_Stop() => StopTest.Run(platform => new CounterServer(platform), new()
    {
        Client = (platform, token) => RequestAsync(platform, "server", token),
    });

    /// <summary>Coyote interleaves the threads of the server, also between two accesses to a field.</summary>
    [Fact]
    public void Every_client_is_counted() => CoyoteTest.Run(async platform =>
    {
        var server = new CounterServer(platform);
        var scope = new TaskScope(platform.Tasks, "test");
        scope.Run("server", server.RunAsync);

        // Virtual time passes only when every task waits, so the server listens by then.
        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        await Join.AllAsync([RequestAsync(platform, "localhost", scope.Stopping), RequestAsync(platform, "localhost", scope.Stopping)]);
        await scope.StopAsync();
        Assert.Equal(2, server.Served);
    });

    private static async Task RequestAsync(IPlatform platform, string host, CancellationToken token)
    {
        await using IConnection server = await platform.Network.ConnectAsync(new NetworkAddress(host, CounterServer.Port), token);
        await server.ReadAsync(new byte[1], token);
    }
}
