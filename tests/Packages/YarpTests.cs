using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Testing;
using Xunit;
using Yarp.ReverseProxy.Configuration;

namespace SimGraph.Tests.Packages;

/// <summary>A proxy of YARP that checks the health of its backend. It neither cancels nor awaits a pending check when it ends.</summary>
public sealed class YarpTests
{
    // The method of the check, or its connection. No client asks for the path "/".
    private static readonly ExpectedFailure Bug = new("stop.outlived", "ActiveHealthCheckMonitor", "Connection for GET http://backend/ (");

    [Fact]
    public void A_proxy_forwards_requests_but_its_health_check_outlives_it() => PackageTest.Stops(
        static _ => CreateProxy(),
        new()
        {
            Client = static (_, token) => RequestAsync(token),
            Peers = [new StopPeer("backend", static (_, stop) => CreateBackend().RunAsync(stop))],
            RunTime = TimeSpan.FromSeconds(2),
        },
        Bug);

    private static async Task RequestAsync(CancellationToken token)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(1) };
        int number = Random.Shared.Next(1000); // Unseeded: the run seeds it.
        Assert.Equal($"backend has {number}", await http.GetStringAsync($"http://server/{number}", token));
    }

    private static WebApplication CreateProxy()
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        var destinations = new Dictionary<string, DestinationConfig> { ["only"] = new() { Address = "http://backend" } };
        var health = new HealthCheckConfig { Active = new() { Enabled = true } };
        builder.Services.AddReverseProxy().LoadFromMemory(
            [new RouteConfig { RouteId = "all", ClusterId = "backend", Match = new() { Path = "{**rest}" } }],
            [new ClusterConfig { ClusterId = "backend", Destinations = destinations, HealthCheck = health }]);
        WebApplication proxy = builder.Build();
        proxy.MapReverseProxy();
        return proxy;
    }

    private static WebApplication CreateBackend()
    {
        var backend = WebApplication.Create();
        backend.Run(static async context =>
        {
            await Task.Delay(100, context.RequestAborted);
            await context.Response.WriteAsync($"backend has {context.Request.Path.Value![1..]}");
        });
        return backend;
    }
}
