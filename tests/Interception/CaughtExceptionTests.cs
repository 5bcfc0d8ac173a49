using System.Net;
using System.Net.WebSockets;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>An exception that a framework catches fails the run, unless a fault explains it.</summary>
public sealed class CaughtExceptionTests
{
    private static readonly HttpClient Http = new() { Timeout = TimeSpan.FromSeconds(10) };

    [Theory]
    [InlineData("Production", false)]
    [InlineData("Development", false)]
    [InlineData("Production", true)]
    public void The_exception_of_a_handler_counts_behind_any_error_page(string environment, bool hasPage)
    {
        void Map(WebApplication app)
        {
            _ = hasPage ? app.UseExceptionHandler(static page => page.Run(static context => context.Response.WriteAsync("sorry"))) : app;
            app.MapGet("/", static string () => throw new InvalidOperationException("broken"));
        }

        Violation? violation = Run(Map, environment: environment);

        Assert.Equal("unhandled.InvalidOperationException", violation?.Name);
        Assert.Contains("the handler of GET / on server", violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exception_that_becomes_a_refusal_is_an_answer() => Assert.Null(Run(static app =>
    {
        app.UseExceptionHandler(new ExceptionHandlerOptions
        {
            StatusCodeSelector = static _ => StatusCodes.Status409Conflict,
            ExceptionHandler = static context => context.Response.WriteAsync("taken"),
        });
        app.MapGet("/", static string () => throw new InvalidOperationException("taken"));
    }));

    [Theory]
    [InlineData("passes it on", true, null)]
    [InlineData("replaces it", true, null)]
    [InlineData("makes a mistake", true, "unhandled.KeyNotFoundException")]
    [InlineData("makes no call", true, "unhandled.InvalidOperationException")]
    [InlineData("passes it on", false, "unhandled.HttpRequestException")]
    public void A_fault_explains_only_a_failed_call(string handler, bool crashes, string? expected)
    {
        async Task HandleAsync()
        {
            try
            {
                await (handler == "makes no call" ? Task.Delay(10) : Http.GetAsync("http://store/"));
            }
            catch (HttpRequestException) when (handler != "passes it on")
            {
            }

            throw handler == "makes a mistake" ? new KeyNotFoundException() : new InvalidOperationException("no answer");
        }

        Violation? violation = Run(app => app.MapGet("/", HandleAsync), async world =>
        {
            Machine store = world.AddMachine("store", new MachineOptions());
            store.Boot(static (_, stop) => Task.Delay(Timeout.Infinite, stop));
            if (crashes)
            {
                store.Crash();
            }

            Assert.Equal(HttpStatusCode.InternalServerError, (await Http.GetAsync("http://server/")).StatusCode);
        });

        Assert.Equal(expected, violation?.Name);
    }

    [Fact]
    public void A_client_that_leaves_is_no_failure() => Assert.Null(Run(
        static app => app.MapGet("/", static (CancellationToken aborted) => Task.Delay(Timeout.Infinite, aborted)),
        static _ => Assert.ThrowsAsync<TaskCanceledException>(static () => Http.GetAsync("http://server/"))));

    [Theory]
    [InlineData(nameof(Chat.Break), "unhandled.InvalidOperationException")]
    [InlineData(nameof(Chat.Refuse), null)]
    public void The_exception_of_a_hub_counts_unless_it_is_meant_for_the_client(string method, string? expected)
    {
        async Task CallAsync(World world)
        {
            using var socket = new ClientWebSocket();
            await socket.ConnectAsync(new Uri("ws://server/chat"), CancellationToken.None);
            string messages = "{\"protocol\":\"json\",\"version\":1}\u001e"
                + $"{{\"type\":1,\"invocationId\":\"1\",\"target\":\"{method}\",\"arguments\":[]}}\u001e";
            await socket.SendAsync(Encoding.UTF8.GetBytes(messages), WebSocketMessageType.Text, true, CancellationToken.None);
            await Task.Delay(1000);
        }

        Assert.Equal(expected, Run(static app => app.MapHub<Chat>("/chat"), CallAsync, static services => services.AddSignalR())?.Name);
    }

    [Theory]
    [InlineData(BackgroundServiceExceptionBehavior.StopHost, true, true)]
    [InlineData(BackgroundServiceExceptionBehavior.Ignore, false, true)]
    [InlineData(BackgroundServiceExceptionBehavior.Ignore, true, false)]
    public void A_fault_excuses_a_service_only_if_its_host_goes_on(BackgroundServiceExceptionBehavior then, bool cuts, bool fails)
    {
        Task WaitAsync(World world)
        {
            if (cuts)
            {
                world.Network.CutAll(world.Machines[0]);
            }

            return Task.Delay(20_000);
        }

        Violation? violation = Run(
            static app => app.MapGet("/", static (CancellationToken aborted) => Task.Delay(Timeout.Infinite, aborted)), WaitAsync,
            services => services.AddHostedService<Poller>().Configure<HostOptions>(host => host.BackgroundServiceExceptionBehavior = then));

        Assert.Equal(fails ? "unhandled.TaskCanceledException" : null, violation?.Name);
    }

    [Fact]
    public void An_assertion_that_a_program_catches_fails_the_run()
    {
        Violation violation = Runs.Failing(static _ => Task.FromResult(Record.Exception(static () => Assert.Fail("lost"))));

        Assert.Contains("server has caught an assertion", violation.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exit_ends_only_its_process()
    {
        bool hasContinued = false;
        void Exit()
        {
            Environment.Exit(0);
            hasContinued = true;
        }

        Assert.Null(Run(app => app.MapGet("/", Exit), static async world =>
        {
            await Assert.ThrowsAsync<HttpRequestException>(static () => Http.GetAsync("http://server/"));
            Assert.False(world.Machines[0].IsOn);
            world.Machines[0].Restart();
        }));
        Assert.False(hasContinued);
        Runs.Passing(static _ => Task.Run(static () => Environment.Exit(0)));
    }

    [Fact]
    public void Any_other_exit_is_a_failure_of_the_program()
    {
        static string MessageOf(Action exit) => Runs.Failing(_ => Task.Run(exit)).Message;

        Assert.Contains("Environment.Exit(3)", MessageOf(static () => Environment.Exit(3)), StringComparison.Ordinal);
        Assert.Contains("FailFast(\"torn\")", MessageOf(static () => Environment.FailFast("torn")), StringComparison.Ordinal);
        Assert.Contains("FailFast(\"torn\")", MessageOf(static () => Environment.FailFast("torn", null)), StringComparison.Ordinal);
        Assert.NotNull(new World(new WorldOptions()).Run(static (_, _) => Task.Run(static () => Environment.Exit(0))).Violation);
    }

    private static Violation? Run(
        Action<WebApplication> map, Func<World, Task>? client = null, Action<IServiceCollection>? add = null,
        string environment = "Production") => new World(new WorldOptions()).Run(async (world, _) =>
    {
        world.AddMachine("server", new MachineOptions()).Boot((platform, stop) =>
        {
            WebApplicationBuilder builder = WebApplication.CreateBuilder(new WebApplicationOptions { EnvironmentName = environment });
            builder.AddSimulation(platform);
            builder.Logging.SetMinimumLevel(LogLevel.None);
            add?.Invoke(builder.Services);
            WebApplication app = builder.Build();
            map(app);
            return app.RunAsync(stop);
        });
        await Task.Delay(100);
        await (client?.Invoke(world) ?? Http.GetAsync("http://server/"));
        await Task.Delay(100);
    }).Violation;

#pragma warning disable CA1812, CA1822 // The host creates these classes, and SignalR calls only instance methods.
    private sealed class Chat : Hub
    {
        public void Break() => throw new InvalidOperationException("broken");

        public void Refuse() => throw new HubException("not allowed");
    }

    private sealed class Poller : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await Task.Delay(1000, stoppingToken);
            await Http.GetAsync("http://server/", stoppingToken);
        }
    }
}
