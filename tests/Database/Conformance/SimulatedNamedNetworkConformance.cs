using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Conformance;

/// <summary>
/// Runs the host name contract against the simulator. A resource leaked by a connect fails the test, because ledgers must be empty after a
/// stop.
/// </summary>
public sealed class SimulatedNamedNetworkConformance : NamedNetworkConformance
{
    private const int Schedules = 10;
    private static readonly NetworkOptions Options = new() { ResolvesNames = true, BacklogConnections = 1 };

    [Fact]
    public Task A_stale_lookup_returns_the_previous_host() => RunAsync(async (world, hosts) =>
    {
        await using IListener before = await hosts.Servers[0].Network.ListenAsync(new NetworkAddress("first", 80), CancellationToken.None);
        await using IListener after = await hosts.Servers[1].Network.ListenAsync(new NetworkAddress("second", 80), CancellationToken.None);
        hosts.SetName("moving.test", ["first"]);
        world.Network.Names.StaleTime = TimeSpan.FromSeconds(30);
        hosts.SetName("moving.test", ["second"]);
        await ConnectAsync(hosts, before);
        await hosts.Client.Clock.DelayAsync(TimeSpan.FromSeconds(30), CancellationToken.None);
        await ConnectAsync(hosts, after);
    });

    [Fact]
    public Task A_connect_whose_token_is_cancelled_as_its_name_resolves_ends() => RunAsync(async (world, hosts) =>
    {
        await using IListener listener = await hosts.Servers[0].Network.ListenAsync(
            new NetworkAddress("first", 80), CancellationToken.None);
        Machine client = world.Machines.Single(static machine => machine.Name == "client");
        using var limit = new CancellationTokenSource();
        Task<IConnection> connecting = hosts.Client.Network.ConnectAsync(new NetworkAddress("first", 80), limit.Token).AsTask();

        // Both timers are due when the machine resumes: first the name service's reply, then the cancellation.
        await using ITimer expiry = hosts.Client.Clock.CreateTimer(
            _ => limit.Cancel(), state: null, world.Network.Names.Latency, Timeout.InfiniteTimeSpan);
        client.Pause();
        await hosts.Servers[0].Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        client.Resume();

        // As on a real network, the cancellation may come too late, and the caller then owns the connection.
        Exception? failure = await Record.ExceptionAsync(async () => await (await connecting).DisposeAsync());
        Assert.True(failure is null or OperationCanceledException, failure?.ToString());

        // The cancelled call must have no later effects.
        await hosts.Client.Clock.DelayAsync(TimeSpan.FromMinutes(1), CancellationToken.None);
    });

    protected override Task RunAsync(Func<NamedHosts, Task> body) => RunAsync((_, hosts) => body(hosts));

    private static async Task ConnectAsync(NamedHosts hosts, IListener expected)
    {
        await using IConnection near = await hosts.Client.Network.ConnectAsync(
            new NetworkAddress("moving.test", 80), CancellationToken.None);
        await using IConnection far = await expected.AcceptAsync(CancellationToken.None);
    }

    private static Task RunAsync(Func<World, NamedHosts, Task> body)
    {
        for (ulong seed = 0; seed < Schedules; seed++)
        {
            RunResult result = Worlds.Run(
                seed,
                async (world, _) =>
                {
                    (Machine first, IPlatform firstPlatform) = await Worlds.BootIdleAsync(world, "first");
                    (Machine second, IPlatform secondPlatform) = await Worlds.BootIdleAsync(world, "second");
                    (Machine client, IPlatform clientPlatform) = await Worlds.BootIdleAsync(world, "client");
                    await body(world, new NamedHosts(
                        clientPlatform,
                        [firstPlatform, secondPlatform],
                        ["first", "second"],
                        (name, hosts) => world.Network.Names.Set(name, hosts),
                        () => world.Network.Names.Latency = Timeout.InfiniteTimeSpan));
                    await client.StopAsync(Worlds.StopTimeout);
                    await first.StopAsync(Worlds.StopTimeout);
                    await second.StopAsync(Worlds.StopTimeout);
                },
                options => options with { Network = Options });
            Assert.Null(result.Violation);
        }

        return Task.CompletedTask;
    }
}
