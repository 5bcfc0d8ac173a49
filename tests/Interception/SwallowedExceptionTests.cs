using System.Runtime.CompilerServices;
using System.Threading.Tasks.Dataflow;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>An exception of the program counts if .NET drops or only logs it, but not if .NET passes it on.</summary>
public sealed class SwallowedExceptionTests
{
    [Fact]
    public void An_exception_that_a_timer_drops_counts() =>
        Assert.Equal("unhandled.InvalidOperationException", Runs.Failing(static _ => TickAsync(Break)).Name);

    [Fact]
    public void So_does_an_assertion_of_the_scenario() => Assert.Equal(
        "unhandled.FailException",
        new World(new WorldOptions()).Run(static (_, _) => TickAsync(static () => Assert.Fail())).Violation?.Name);

    [Fact]
    public void An_exception_that_a_cache_logs_counts()
    {
        static async Task EvictAsync()
        {
            using var cache = new MemoryCache(new MemoryCacheOptions());
            cache.Set(1, 1, new MemoryCacheEntryOptions().RegisterPostEvictionCallback(static (_, _, _, _) => Break()));
            cache.Remove(1);
            await Task.Delay(10);
        }

        Assert.Equal("unhandled.InvalidOperationException", Runs.Failing(static _ => EvictAsync()).Name);
        Assert.Equal("unhandled.InvalidOperationException", RunHost(static _ => { }, static _ => EvictAsync()));
    }

    [Fact]
    public void An_exception_that_reaches_the_program_does_not_count() => Runs.Passing(static async _ =>
    {
        await Task.Run(Break).ContinueWith(static failed => Assert.NotNull(failed.Exception), TaskScheduler.Default);
        Assert.Throws<AggregateException>(static () => Parallel.Invoke(Break));
        Assert.Throws<InvalidOperationException>(static () => new Lazy<int>(static () => throw new InvalidOperationException()).Value);
        await TickAsync(static () => Record.Exception(Break));
    });

    [Fact]
    public void The_exception_of_a_health_check_is_its_answer() => Assert.Null(RunHost(
        static services => services.AddHealthChecks().AddCheck("store", static () => throw new InvalidOperationException()),
        static async app => Assert.Equal(
            HealthStatus.Unhealthy, (await app.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync()).Status)));

    [Fact]
    public void A_null_reference_counts_wherever_it_ends()
    {
        const string Expected = "unhandled.NullReferenceException";
        Assert.Equal(Expected, RunHost(
            static services => services.AddHealthChecks().AddCheck("store", static () => HealthCheckResult.Healthy(Missing())),
            static app => app.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync()));
        Assert.Equal(Expected, Runs.Failing(static _ => Task.Delay(new ActionBlock<int>(static _ => Missing()).Post(1) ? 10 : 0)).Name);
        Assert.Equal(Expected, Runs.Failing(static _ => MissingLaterAsync().ContinueWith(
            static failed => failed.Exception, TaskScheduler.Default)).Name);
    }

    [Fact]
    public void A_null_reference_that_the_program_catches_does_not_count() => Runs.Passing(static async _ =>
    {
        Assert.Throws<AggregateException>(static () => Parallel.Invoke(static () => Missing()));
        try
        {
            await MissingLaterAsync();
        }
        catch (NullReferenceException)
        {
            await Task.Delay(1);
        }
    });

    [Theory]
    [InlineData("own", "unhandled.TaskCanceledException")]
    [InlineData("host", null)]
    [InlineData("service", null)]
    public void A_cancelled_service_fails_unless_it_was_stopped(string token, string? expected)
    {
        async Task WaitAsync(IHostApplicationLifetime host, CancellationToken stop)
        {
            using var own = new CancellationTokenSource(500);
            await Task.Delay(Timeout.Infinite, token == "own" ? own.Token : token == "host" ? host.ApplicationStopping : stop);
        }

        Assert.Equal(expected, RunHost(
            services => services.AddHostedService(all => new Service(stop => WaitAsync(all.GetService<IHostApplicationLifetime>()!, stop))),
            static _ => Task.Delay(1000)));
    }

    [Fact]
    public void A_failed_call_does_not_explain_the_use_of_what_it_has_disposed()
    {
        using var http = new HttpClient();
        var gate = new SemaphoreSlim(1);
        async Task HandleAsync(HttpContext context)
        {
            await gate.WaitAsync();
            using (gate)
            {
                await http.GetAsync("http://store/");
            }
        }

        RunResult result = new World(new WorldOptions()).Run(async (world, _) =>
        {
            Machine store = world.AddMachine("store", new MachineOptions());
            store.Boot(static (_, stop) => Task.Delay(Timeout.Infinite, stop));
            store.Crash();
            world.AddMachine("server", new MachineOptions()).Boot((platform, stop) =>
            {
                WebApplicationBuilder builder = WebApplication.CreateBuilder();
                builder.AddSimulation(platform);
                WebApplication app = builder.Build();
                app.Run(HandleAsync);
                return app.RunAsync(stop);
            });
            await Task.Delay(100);
            await http.GetAsync("http://server/");
            await http.GetAsync("http://server/");
        });

        Assert.Equal("unhandled.ObjectDisposedException", result.Violation?.Name);
    }

    [Theory]
    [InlineData("call", true, null)]
    [InlineData("cancellation", true, null)]
    [InlineData("call", false, "unhandled.HttpRequestException")]
    [InlineData("call without a fault", true, "unhandled.HttpRequestException")]
    [InlineData("own", true, "unhandled.InvalidOperationException")]
    public void A_fault_explains_a_failed_service_only_during_the_stop(string failure, bool isInStop, string? expected)
    {
        async Task ExecuteAsync(CancellationToken stop)
        {
            await Task.Delay(isInStop ? Timeout.Infinite : 10, stop).ContinueWith(static _ => { }, TaskScheduler.Default);
            using var http = new HttpClient();
            await (failure.StartsWith("call", StringComparison.Ordinal) ? http.GetAsync("http://store/", CancellationToken.None)
                : throw (failure == "own" ? new InvalidOperationException() : new OperationCanceledException("", new TimeoutException())));
        }

        RunResult result = new World(new WorldOptions()).Run(async (world, _) =>
        {
            Machine server = world.AddMachine("server", new()), store = world.AddMachine("store", new());
            store.Boot(static (_, stop) => Task.Delay(Timeout.Infinite, stop));
            if (failure != "call without a fault")
            {
                store.Crash();
            }

            server.Boot((_, stop) =>
            {
                HostApplicationBuilder builder = Host.CreateApplicationBuilder();
                builder.Services.AddHostedService(_ => new Service(ExecuteAsync));
                return builder.Build().RunAsync(stop);
            });
            await Task.Delay(100);
            await server.StopAsync(TimeSpan.FromSeconds(60));
        });

        Assert.Equal(expected, result.Violation?.Name);
    }

    private static void Break() => throw new InvalidOperationException("broken");

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static string Missing(string? text = null) => text!.Trim() + text.Length;

    private static async Task MissingLaterAsync()
    {
        await Task.Delay(1);
        Missing();
    }

    private static async Task TickAsync(Action tick)
    {
        using var timer = new System.Timers.Timer(500);
        timer.Elapsed += (_, _) => tick();
        timer.Start();
        await Task.Delay(700);
    }

    private static string? RunHost(Action<IServiceCollection> add, Func<WebApplication, Task> use) => Runs.Of(async platform =>
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        builder.AddSimulation(platform);
        add(builder.Services);
        await using WebApplication app = builder.Build();
        await app.StartAsync();
        await use(app);
        await app.StopAsync();
    }).Violation?.Name;

    private sealed class Service(Func<CancellationToken, Task> execute) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => execute(stoppingToken);
    }
}
