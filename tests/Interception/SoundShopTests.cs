using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A web service without bugs passes a stop property, and a scenario under random faults.</summary>
[Nightly("interception")]
public sealed class SoundShopTests
{
    [Fact]
    public void No_task_outlives_Stop() => StopTest.Run(_ => CreateShop([]), new()
    {
        Client = (_, token) => OrderAsync("key", token),
        Plans = 50,
    });

    [Fact]
    public void No_order_is_placed_twice() => SimulationTest.Run(async (world, harness) =>
    {
        List<string> orders = [];
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot((_, stop) => CreateShop(orders).RunAsync(stop));
        world.AddMachine("client", new MachineOptions()).Boot((_, stop) => KeepOrderingAsync(stop));
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), server);
        await Task.Delay(TimeSpan.FromSeconds(5));
        await server.StopAsync(TimeSpan.FromSeconds(60));
        Assert.NotEmpty(orders);
        Assert.Distinct(orders);
    });

    internal static async Task KeepOrderingAsync(CancellationToken stop)
    {
        for (string key = $"{Guid.NewGuid()}"; ; await Task.Delay(200, stop))
        {
            try
            {
                await OrderAsync(key, stop);
                key = $"{Guid.NewGuid()}";
            }
            catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
            {
                // Without a response, the client sends the same order again.
            }
        }
    }

    internal static async Task OrderAsync(string key, CancellationToken token)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(1) };
        using HttpResponseMessage response = await http.PostAsync($"http://server/orders/{key}", null, token);
        response.EnsureSuccessStatusCode();
    }

    private static WebApplication CreateShop(List<string> orders) => Shop.Build(WebApplication.CreateBuilder(), orders);
}
