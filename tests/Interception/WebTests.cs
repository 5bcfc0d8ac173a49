using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class WebTests
{
    private static readonly HttpClient Shared = new();

    [Fact]
    public void A_repeated_POST_is_found_and_the_story_shows_it()
    {
        var failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(
            (world, harness) => PlayAsync(world, harness, ShopBug.RepeatsOrder),
            options: new() { Seeds = 50, ShrinkTime = TimeSpan.Zero, RepeatsInNewProcess = false }));

        Assert.Contains("Assert.Distinct", failure.Message, StringComparison.Ordinal);
        Assert.Contains("POST /orders/", failure.Message, StringComparison.Ordinal);
    }

    [Fact, Nightly("interception")]
    public void A_task_that_a_request_forgets_is_found_with_its_line()
    {
        var failure = Assert.Throws<SimulationFailedException>(() => StopTest.Run(
            platform => Shop.Build(BuilderOn(platform), [], ShopBug.ForgetsMail),
            new() { Client = static (_, token) => SoundShopTests.OrderAsync("key", token) }));

        Assert.Equal("stop.outlived", failure.Violation?.Name);
        Assert.Matches(@"Shop.SendMailAsync, which waits at Shop.cs:\d+ \(started by POST /orders/key\)", failure.Message);
    }

    [Fact]
    public void A_host_that_gives_up_waiting_for_a_request_fails()
    {
        static WebApplication Create(IPlatform platform)
        {
            WebApplication app = BuilderOn(platform).Build();
            app.MapGet("/events", static (CancellationToken aborted) => Task.Delay(Timeout.Infinite, aborted));
            return app;
        }

        var failure = Assert.Throws<SimulationFailedException>(() => StopTest.Run(
            Create, new() { Client = static (_, token) => Shared.GetAsync("http://server/events", token), Plans = 20 }));

        Assert.Equal("stop.needs-timeout", failure.Violation?.Name);
    }

    [Fact]
    public void A_call_that_only_the_stop_ends_is_work_that_the_stop_has_met() => StopTest.Run(
        static _ => new CancellationTokenSource(),
        new()
        {
            Call = static (end, _) => Task.Delay(Timeout.Infinite, end.Token),
            Stop = static (end, _) => end.CancelAsync(),
            Plans = 50,
        });

    [Fact]
    public void A_request_that_nothing_awaits_is_a_leak()
    {
        RunResult result = new World(new WorldOptions()).Run(static async (world, harness) =>
        {
            world.AddMachine("server", new MachineOptions())
                .Boot(static (platform, stop) => Shop.Build(BuilderOn(platform), []).RunAsync(stop));
            await world.AddMachine("client", new MachineOptions()).Boot(static async (platform, stop) =>
            {
                await Task.Delay(10, stop);
                _ = Shared.PostAsync("http://server/orders/key", null, stop);
                await Task.Delay(10, stop);
            }).Exited;
        });

        Assert.Contains("for POST http://server/orders/key", result.Violation?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_scenario_may_dispose_a_client_that_a_machine_has_used_first() => Runs.Passing(static async (world, _) =>
    {
        using var http = new HttpClient();
        world.AddMachine("server", new()).Boot(static (platform, stop) => Shop.Build(BuilderOn(platform), []).RunAsync(stop));
        await Task.Delay(1000);
        world.AddMachine("client", new()).Boot((_, stop) =>
            Task.WhenAll(http.PostAsync("http://server/orders/first", null, stop), Task.Delay(Timeout.Infinite, stop)));
        await Task.Delay(1000);
        Assert.Equal(HttpStatusCode.OK, (await http.PostAsync("http://server/orders/second", null)).StatusCode);
    });

    [Fact]
    public void A_host_can_be_disposed_without_a_stop_and_keeps_the_port_of_its_settings() => Runs.Passing(static async platform =>
    {
        WebApplicationBuilder builder = BuilderOn(platform);
        builder.Configuration["http_ports"] = "8123";
        await using WebApplication app = Shop.Build(builder, []);
        await app.StartAsync();
        Assert.Equal(HttpStatusCode.OK, (await Shared.PostAsync("http://server:8123/orders/key", null)).StatusCode);
    });

    [Fact]
    public void A_seed_gives_the_same_run_in_any_order_and_with_a_trace()
    {
        static ulong HashOf(int seed, bool isTraced) =>
            new World(new WorldOptions { Seed = (ulong)seed, TraceListener = isTraced ? static _ => { } : null })
                .Run(static (world, harness) => PlayAsync(world, harness, ShopBug.None)).Hash;

        ulong[] hashes = [.. Enumerable.Range(1, 5).Select(static seed => HashOf(seed, isTraced: false))];

        Assert.Equal(hashes, Enumerable.Range(1, 5).Reverse().Select(static seed => HashOf(seed, isTraced: true)).ToArray().Reverse());
        Assert.Distinct(hashes);
    }

    [Theory]
    [InlineData(HttpProtocols.Http1, "1.1")]
    [InlineData(HttpProtocols.Http2, "2.0")]
    public void A_static_client_serves_one_run_after_another(HttpProtocols protocols, string version)
    {
        async Task AskAsync(IPlatform platform)
        {
            WebApplicationBuilder builder = BuilderOn(platform);
            builder.WebHost.ConfigureKestrel(kestrel => kestrel.ListenLocalhost(5000, port => port.Protocols = protocols));
            await using WebApplication app = builder.Build();
            app.MapGet("/", static () => new string('x', 200_000));
            await app.StartAsync();
            using var request = new HttpRequestMessage(HttpMethod.Get, "http://localhost:5000/")
            {
                Version = Version.Parse(version),
                VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            };
            using HttpResponseMessage response = await Shared.SendAsync(request);
            Assert.Equal(200_000, (await response.Content.ReadAsStringAsync()).Length);
            await app.StopAsync();
        }

        Assert.Equal(Runs.Passing(AskAsync).Hash, Runs.Passing(AskAsync).Hash);
    }

    [Fact]
    public void A_host_with_the_usual_services_leaves_nothing_and_touches_nothing_real() => Runs.Passing(static async platform =>
    {
        WebApplicationBuilder builder = BuilderOn(platform);
        builder.Logging.AddConsole();
        builder.Services.AddHttpClient().AddMemoryCache().AddAuthorization().AddAuthentication().AddCookie();
        builder.Services.AddControllers();
        builder.Services.AddHealthChecks();
        builder.Services.AddRateLimiter(static _ => { });
        await using WebApplication app = builder.Build();
        app.UseRateLimiter();
        app.MapHealthChecks("/health");
        app.MapControllers();
        await app.StartAsync();
        IDataProtector protector = app.Services.GetDataProtector("test");
        Assert.Equal("secret", protector.Unprotect(protector.Protect("secret")));
        for (int minute = 0; minute < 4; minute++)
        {
            HttpClient http = app.Services.GetRequiredService<IHttpClientFactory>().CreateClient();
            Assert.Equal(HttpStatusCode.OK, (await http.GetAsync("http://server/health")).StatusCode);
            Assert.Equal("hello", await http.GetStringAsync("http://server/greetings"));
            await Task.Delay(TimeSpan.FromMinutes(1));
        }

        await app.StopAsync();
    });

    [Fact]
    public void A_default_host_passes_its_stop_property() => StopTest.Run(
        static platform => Host.CreateDefaultBuilder().ConfigureServices(services => services.AddSimulation(platform)).Build(),
        new() { Plans = 20 });

    private static WebApplicationBuilder BuilderOn(IPlatform platform)
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        builder.AddSimulation(platform);
        return builder;
    }

    private static async Task PlayAsync(World world, IPlatform harness, ShopBug bug)
    {
        List<string> orders = [];
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot((platform, stop) => Shop.Build(BuilderOn(platform), orders, bug).RunAsync(stop));
        world.AddMachine("client", new MachineOptions()).Boot(static (_, stop) => SoundShopTests.KeepOrderingAsync(stop));
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), server);
        Assert.Distinct(orders);
    }
}
