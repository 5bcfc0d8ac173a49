using Microsoft.AspNetCore.Builder;
using SimGraph.Hosting;
using SimGraph.Simulation.Kernel;
using StackExchange.Redis;
using Xunit;

namespace SimGraph.Tests.Servers;

/// <summary>The client of a server has its own exceptions, which only a fault of that server explains.</summary>
[Collection(ServerRuns.Collection)]
public sealed class ClientExceptionTests
{
    [Theory]
    [InlineData("BLPOP", null)]
    [InlineData("UNKNOWN", "unhandled.RedisServerException")]
    public void A_crash_explains_only_the_call_that_it_fails(string command, string? violation)
    {
        RunResult result = ServerRuns.Of(async (world, _) =>
        {
            ServiceMachine cache = await world.AddAsync(HostedService.Redis("cache"));
            world.AddMachine("server", new()).Boot(async (_, _) =>
            {
                using ConnectionMultiplexer redis = await ConnectionMultiplexer.ConnectAsync(cache.ConnectionString);
                await using WebApplication app = WebApplication.Create();
                app.Run(async _ => await redis.GetDatabase().ExecuteAsync(command, "queue", 0));
                await app.RunAsync();
            });
            await Task.Delay(1000);

            using var http = new HttpClient();
            Task<HttpResponseMessage> call = http.GetAsync("http://server/");
            await Task.Delay(500);
            cache.Machine.Crash();
            Assert.Equal(500, (int)(await call).StatusCode);
        });

        Assert.Equal(violation, result.Violation?.Name);
    }
}
