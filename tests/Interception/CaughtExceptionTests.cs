using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Reflection;
using System.Reflection.Emit;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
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
    private const string Handshake = "{\"protocol\":\"json\",\"version\":1}\u001e";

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
    public void It_also_counts_if_the_client_has_left() => Assert.Equal("unhandled.KeyNotFoundException", Run(
        static app => app.UseExceptionHandler().Run(static async _ =>
        {
            await Task.Delay(2000);
            Break(true);
        }),
        static async _ =>
        {
            using var limit = new CancellationTokenSource(1000);
            await Assert.ThrowsAsync<TaskCanceledException>(() => Http.GetAsync("http://server/", limit.Token));
            await Task.Delay(2000);
        },
        static services => services.AddProblemDetails())?.Name);

    [Fact]
    public void It_also_counts_if_the_error_page_refuses_the_method() => Assert.Equal("unhandled.KeyNotFoundException", Run(static app =>
    {
        app.UseExceptionHandler("/error");
        app.MapGet("/", static () => Break(true));
        app.MapPost("/error", static () => "sorry");
    })?.Name);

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

    [Theory]
    [InlineData("/shared", null)]
    [InlineData("/alone", "unhandled.InvalidOperationException")]
    public void The_failed_call_of_another_request_explains_only_the_work_that_it_wakes(string path, string? expected)
    {
        var isStored = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        void Map(WebApplication app)
        {
            app.MapGet("/", async () =>
            {
                await Task.Delay(50);
                isStored.SetResult(await Record.ExceptionAsync(static () => Http.GetAsync("http://store/")) is null);
            });
            app.MapGet(path, async () =>
            {
                await (path == "/shared" ? isStored.Task : Task.Delay(500));
                throw new InvalidOperationException("not stored");
            });
        }

        Violation? violation = Run(Map, world =>
        {
            CrashStore(world);
            return Task.WhenAll(Http.GetAsync("http://server/"), Http.GetAsync($"http://server{path}"));
        });

        Assert.Equal(expected, violation?.Name);
    }

    [Fact]
    public void A_fault_elsewhere_does_not_explain_a_torn_record() => Assert.Equal(
        "unhandled.EndOfStreamException",
        Run(static app => app.MapGet("/", static () => new BinaryReader(Stream.Null).ReadInt32()), static world =>
        {
            CrashStore(world);
            return Http.GetAsync("http://server/");
        })?.Name);

    [Theory]
    [InlineData("started")]
    [InlineData("stopping")]
    [InlineData("stopped")]
    [InlineData("completed")]
    [InlineData("aborted")]
    [InlineData("disposed")]
    [InlineData("connected")]
    [InlineData("disconnected")]
    [InlineData("connection")]
    [InlineData("port")]
    [InlineData("never")]
    public void The_exception_of_a_callback_counts(string when)
    {
        void Map(WebApplication app)
        {
            app.Lifetime.ApplicationStarted.Register(() => Break(when is "started"));
            app.Lifetime.ApplicationStopping.Register(() => Break(when is "stopping"));
            app.Lifetime.ApplicationStopped.Register(() => Break(when is "stopped"));
            app.MapHub<Events>("/hub");
            app.MapConnections("/raw", connection => connection.Run(_ => BreakLaterAsync(when is "connection")));
            app.MapGet("/", (HttpContext context, Resource _) => context.Response.OnCompleted(() => BreakLaterAsync(when is "completed")));
            app.MapGet("/slow", async (CancellationToken aborted) =>
            {
                await using CancellationTokenRegistration registration = aborted.Register(() => Break(when is "aborted"));
                await Task.Delay(TimeSpan.FromSeconds(11), CancellationToken.None);
            });
        }

        async Task UseAsync(World world)
        {
            await Http.GetAsync("http://server/");
            await Record.ExceptionAsync(static () => Http.GetAsync("http://server/slow"));
            await SendAsync("hub", Handshake);
            await SendAsync("raw", Handshake);
            await Record.ExceptionAsync(static () => Http.GetAsync("http://server:81/"));
            await world.Machines[0].StopAsync(TimeSpan.FromMinutes(1));
        }

        Violation? violation = Run(Map, UseAsync, services => services.AddSingleton(when).AddScoped<Resource>()
            .Configure<KestrelServerOptions>(kestrel =>
            {
                kestrel.ListenAnyIP(80);
                kestrel.ListenAnyIP(81, port => port.Run(_ => BreakLaterAsync(when is "port")));
            }).AddSignalR());

        Assert.Equal(when is "never" ? null : "unhandled.KeyNotFoundException", violation?.Name);
    }

    [Fact]
    public void A_client_that_leaves_is_no_failure() => Assert.Null(Run(
        static app => app.MapGet("/", static (CancellationToken aborted) => Task.Delay(Timeout.Infinite, aborted)),
        static _ => Assert.ThrowsAsync<TaskCanceledException>(static () => Http.GetAsync("http://server/"))));

    [Theory]
    [InlineData(nameof(Chat.Break), "unhandled.InvalidOperationException")]
    [InlineData(nameof(Chat.Cycle), "unhandled.JsonException")]
    [InlineData(nameof(Chat.Refuse), null)]
    public void The_exception_of_a_hub_counts_unless_it_is_meant_for_the_client(string method, string? expected)
    {
        Task CallAsync(World world) =>
            SendAsync("chat", $"{Handshake}{{\"type\":1,\"invocationId\":\"1\",\"target\":\"{method}\",\"arguments\":[]}}\u001e");

        Assert.Equal(expected, Run(static app => app.MapHub<Chat>("/chat"), CallAsync, static services => services.AddSignalR())?.Name);
    }

    [Fact]
    public void A_hub_whose_service_is_missing_fails() => Assert.Equal("unhandled.InvalidOperationException", Run(
        static app => app.MapHub<Events>("/events"), static _ => SendAsync("events", Handshake),
        static services => services.AddSignalR())?.Name);

    [Theory]
    [InlineData(BackgroundServiceExceptionBehavior.StopHost, true, true)]
    [InlineData(BackgroundServiceExceptionBehavior.Ignore, false, true)]
    [InlineData(BackgroundServiceExceptionBehavior.Ignore, true, false)]
    public void A_fault_excuses_a_service_only_if_its_host_goes_on(BackgroundServiceExceptionBehavior then, bool cuts, bool fails)
    {
        Task WaitAsync(World world)
        {
            world.AddMachine("store", new()).Boot(static async (_, stop) =>
            {
                using var silent = new TcpListener(IPAddress.Any, 80);
                silent.Start();
                await Task.Delay(Timeout.Infinite, stop);
            });
            if (cuts)
            {
                world.Network.CutAll(world.Machines[0]);
            }

            return Task.Delay(20_000);
        }

        Violation? violation = Run(
            static _ => { }, WaitAsync,
            services => services.AddHostedService<Poller>().Configure<HostOptions>(host => host.BackgroundServiceExceptionBehavior = then));

        Assert.Equal(fails ? "unhandled.TaskCanceledException" : null, violation?.Name);
    }

    [Fact]
    public void An_assertion_that_a_program_catches_fails_the_run()
    {
        Violation violation = Runs.Failing(static _ => Task.FromResult(Record.Exception(static () => Assert.Fail("lost"))));

        Assert.Contains("server has caught an assertion", violation.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Microsoft.VisualStudio.TestTools.UnitTesting.AssertFailedException", true)]
    [InlineData("Microsoft.VisualStudio.Threading.SemaphoreFaultedException", false)]
    public void Only_the_exceptions_of_test_frameworks_are_assertions(string name, bool isAssertion)
    {
        Type type = AssemblyBuilder.DefineDynamicAssembly(new("Package"), AssemblyBuilderAccess.RunAndCollect)
            .DefineDynamicModule("Package").DefineType(name, TypeAttributes.Public, typeof(Exception)).CreateType();

        Assert.Equal(isAssertion, Assertions.IsFailure((Exception)Activator.CreateInstance(type)!));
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

    private static void Break(bool breaks) => _ = breaks ? throw new KeyNotFoundException() : 0;

    private static async Task BreakLaterAsync(bool breaks)
    {
        await Task.Delay(10);
        Break(breaks);
    }

    private static void CrashStore(World world)
    {
        Machine store = world.AddMachine("store", new MachineOptions());
        store.Boot(static (_, stop) => Task.Delay(Timeout.Infinite, stop));
        store.Crash();
    }

    private static async Task SendAsync(string path, string messages)
    {
        using var socket = new ClientWebSocket();
        await socket.ConnectAsync(new Uri($"ws://server/{path}"), CancellationToken.None);
        await socket.SendAsync(Encoding.UTF8.GetBytes(messages), WebSocketMessageType.Text, true, CancellationToken.None);
        await Task.Delay(1000);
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

        public object[] Cycle()
        {
            object[] self = new object[1];
            self[0] = self;
            return self;
        }

        public void Refuse() => throw new HubException("not allowed");
    }

    private sealed class Events(string when) : Hub
    {
        public override Task OnConnectedAsync() => BreakLaterAsync(when is "connected");

        public override Task OnDisconnectedAsync(Exception? exception) => BreakLaterAsync(when is "disconnected");
    }

    private sealed class Resource(string when) : IDisposable
    {
        public void Dispose() => Break(when is "disposed");
    }

    private sealed class Poller : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await Task.Delay(1000, stoppingToken);
            await Http.GetAsync("http://store/", stoppingToken);
        }
    }
}
