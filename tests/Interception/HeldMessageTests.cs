using System.Net.Sockets;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A scenario holds, releases and drops one chosen message.</summary>
public sealed class HeldMessageTests
{
    [Fact]
    public void Another_request_overtakes_the_held_one() => Play(static async (world, server, orders) =>
    {
        Task<HeldMessage> holding = world.Network.HoldAsync(world.Harness, server, containing: "/orders/2");
        Task[] requests = [.. Enumerable.Range(1, 3).Select(OrderAsync)];
        HeldMessage held = await holding;
        await Task.Delay(TimeSpan.FromSeconds(3));
        Assert.Equal([1, 3], orders.Order());
        Assert.StartsWith("POST /orders/2", Encoding.UTF8.GetString(held.Bytes.Span), StringComparison.Ordinal);

        held.Release();
        await Task.WhenAll(requests);

        Assert.Equal(2, orders[^1]);
        Assert.Throws<InvalidOperationException>(held.Drop);
    });

    [Fact]
    public void A_dropped_response_fails_a_request_that_has_had_its_effect() => Play(static async (world, server, orders) =>
    {
        Task<HeldMessage> holding = world.Network.HoldAsync(server, world.Harness);
        Task request = OrderAsync(1);

        (await holding).Drop();

        await Assert.ThrowsAsync<HttpRequestException>(() => request);
        await OrderAsync(2);
        Assert.Equal([1, 2], orders);
    });

    [Fact]
    public void A_request_arrives_after_its_client_has_given_up() => Play(static async (world, server, orders) =>
    {
        Task<HeldMessage> holding = world.Network.HoldAsync(world.Harness, server);
        await Assert.ThrowsAsync<TaskCanceledException>(() => OrderAsync(1));
        Assert.Empty(orders);

        (await holding).Release();
        await Task.Delay(1000);

        Assert.Equal([1], orders);
    });

    [Fact]
    public void A_response_arrives_after_the_crash_of_its_sender() => Play(static async (world, server, _) =>
    {
        Task<HeldMessage> holding = world.Network.HoldAsync(server, world.Harness);
        Task request = OrderAsync(1);
        HeldMessage held = await holding;

        server.Crash();
        await Task.Delay(1000);
        Assert.False(request.IsCompleted);
        held.Release();

        await request;
    });

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void Two_held_messages_of_one_connection_keep_their_order(int first, int arrived) => Play(async (world, server, orders) =>
    {
        Task<HeldMessage>[] holding = [world.Network.HoldAsync(world.Harness, server), world.Network.HoldAsync(world.Harness, server)];
        using var client = new TcpClient();
        await client.ConnectAsync("server", 80);
        foreach (int id in (int[])[1, 2, 3])
        {
            await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes($"POST /orders/{id} HTTP/1.1\r\nHost: server\r\n\r\n"));
        }

        (await holding[first]).Release();
        await Task.Delay(1000);
        Assert.Equal(arrived, orders.Count);

        (await holding[1 - first]).Release();
        await Task.Delay(1000);
        Assert.Equal([1, 2, 3], orders);
    });

    private static void Play(Func<World, Machine, List<int>, Task> scenario) => Runs.Passing(async (world, _) =>
    {
        List<int> orders = [];
        Machine server = world.AddMachine("server", new());
        server.Boot((_, stop) =>
        {
            var shop = WebApplication.Create();
            shop.MapPost("/orders/{id}", (int id) => orders.Add(id));
            return shop.RunAsync(stop);
        });
        await Task.Delay(1000);
        await scenario(world, server, orders);
    });

    private static async Task OrderAsync(int id)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(10) };
        using HttpResponseMessage response = await http.PostAsync($"http://server/orders/{id}", null);
    }
}
