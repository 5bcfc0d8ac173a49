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
    [InlineData("unexplained", "unhandled.InvalidDataException")]
    [InlineData("user", "unhandled.HttpRequestException")]
    public void A_fault_excuses_only_the_task_of_a_package(string caller, string? expected)
    {
        Exception? refusal = null;

        // Fails before its first wait, as a query does whose connection is already broken.
        async ValueTask<string> FetchAsync()
        {
            await Task.CompletedTask;
            throw caller == "unexplained" ? new InvalidDataException() : new HttpRequestException("connection lost", refusal);
        }

        async Task HandleAsync(HybridCache cache)
        {
            using var store = new HttpClient();
            refusal = caller == "unexplained" ? null : await Record.ExceptionAsync(() => store.GetAsync("http://store/"));
            using var patience = new CancellationTokenSource();
            _ = caller == "user" ? FetchAsync().AsTask() : null;
            ValueTask<string> value = cache.GetOrCreateAsync(
                "key", _ => caller == "user" ? new("value") : FetchAsync(), cancellationToken: patience.Token);
            patience.Cancel();
            await Record.ExceptionAsync(value.AsTask);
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
