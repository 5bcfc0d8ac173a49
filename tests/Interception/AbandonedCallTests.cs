using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A fault fails a call for which nothing waits any longer. That is a finding only if the user could have awaited it.</summary>
public sealed class AbandonedCallTests
{
    [Theory]
    [InlineData("cache", null)]
    [InlineData("mistake", "unhandled.NullReferenceException")]
    [InlineData("user", "unhandled.HttpRequestException")]
    public void A_fault_excuses_only_the_task_of_a_package(string caller, string? expected)
    {
        async Task<string> FetchAsync()
        {
            using var http = new HttpClient();
            await Task.Delay(200);
            return (caller == "mistake" ? null : await http.GetStringAsync("http://store/"))!.Trim();
        }

        async Task HandleAsync(HybridCache cache)
        {
            using var patience = new CancellationTokenSource(100);
            _ = caller == "user" ? FetchAsync() : null;
            await Record.ExceptionAsync(async () => await cache.GetOrCreateAsync(
                "key", async _ => caller == "user" ? "value" : await FetchAsync(), cancellationToken: patience.Token));
        }

        RunResult result = new World(new WorldOptions { TracksTasks = true }).Run(async (world, _) =>
        {
            Machine store = world.AddMachine("store", new()), server = world.AddMachine("server", new());
            store.Boot(static (_, stop) => Task.Delay(Timeout.Infinite, stop));
            store.Crash();
            server.Boot((_, stop) =>
            {
                WebApplicationBuilder builder = WebApplication.CreateBuilder();
                builder.Services.AddHybridCache();
                WebApplication app = builder.Build();
                app.Run(_ => HandleAsync(app.Services.GetRequiredService<HybridCache>()));
                return app.RunAsync(stop);
            });
            await Task.Delay(100);
            using var http = new HttpClient();
            await http.GetAsync("http://server/");
            await Task.Delay(1000);
            await server.StopAsync(TimeSpan.FromSeconds(60));
        });

        Assert.Equal(expected, result.Violation?.Name);
    }
}
