using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>The excuse of a fault ends, and <see cref="RandomFaults"/> can demand progress while a minority is down.</summary>
public sealed class RecoveryTests
{
    private static readonly RandomFaultOptions Crashes = new() { Kinds = [MachineFaultKind.Crash] };

    [Theory]
    [InlineData(30, 500, false, null)]
    [InlineData(3600, 500, false, "liveness.no-recovery in GET /")]
    [InlineData(3600, 5000, false, "liveness.no-recovery in GET /")]
    [InlineData(30, 500, true, null)]
    [InlineData(3600, 500, true, "liveness.no-recovery in GET /")]
    public void A_route_must_work_again(int secondsOfBreak, int pause, bool hangs, string? expected)
    {
        DateTime brokenUntil = default;
        async Task<IResult> HandleAsync(CancellationToken aborted)
        {
            bool isUp = DateTime.UtcNow >= brokenUntil;
            await Task.Delay(hangs && !isUp ? Timeout.Infinite : 0, aborted);
            if (isUp && !await ReachesStoreAsync())
            {
                (isUp, brokenUntil) = (false, DateTime.UtcNow.AddSeconds(secondsOfBreak));
            }

            return Results.StatusCode(isUp ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable);
        }

        Assert.Equal(expected, FindingOf(Crashes, stop => Task.WhenAll(ServeAsync(HandleAsync, stop), PollAsync(pause, stop))));
    }

    [Theory]
    [InlineData("breaker", null)]
    [InlineData("same request again", "unhandled.InvalidOperationException")]
    public void A_fault_explains_a_refusal_on_purpose_and_no_misuse(string client, string? expected)
    {
        static async Task ResendAsync()
        {
            using var http = new HttpClient { Timeout = TimeSpan.FromMilliseconds(300) };
            using var request = new HttpRequestMessage(HttpMethod.Get, "http://store:7000/");
            if (await Record.ExceptionAsync(() => http.SendAsync(request)) is HttpRequestException)
            {
                await http.SendAsync(request);
            }
        }

        Func<Task> handle = client == "breaker" ? new Breaker().CallAsync : ResendAsync;
        Assert.Equal(expected, FindingOf(Crashes, stop => Task.WhenAll(ServeAsync(handle, stop), PollAsync(500, stop)))?.Split(' ')[0]);
    }

    [Fact]
    public void A_loop_may_skip_bad_records_for_ever() => Assert.Null(FindingOf(Crashes, static async stop =>
    {
        for (; ; await Task.Delay(500, stop))
        {
            using var client = new TcpClient();
            try
            {
                await client.ConnectAsync("store", 7000, stop);
                await client.GetStream().ReadExactlyAsync(new byte[1], stop);
                throw new InvalidDataException("a malformed record");
            }
#pragma warning disable CA1031 // Such a loop is the subject.
            catch (Exception)
#pragma warning restore CA1031
            {
            }
        }
    }, greets: true));

    [Theory]
    [InlineData("store", true, false)]
    [InlineData("store", false, true)]
    [InlineData("nowhere", true, false)]
    public void A_loop_that_logs_its_errors_must_work_again(string host, bool reconnects, bool fails)
    {
        async Task SendAsync(CancellationToken stop)
        {
            for (TcpClient? client = null; ; await Task.Delay(500, stop))
            {
                try
                {
                    await (client is null ? (client = new()).ConnectAsync(host, 7000, stop) : default);
                    await client.GetStream().WriteAsync(new byte[1], stop);
                }
#pragma warning disable CA1031 // Such a loop is the subject.
                catch (Exception)
#pragma warning restore CA1031
                {
                    client = reconnects ? null : client;
                }
            }
        }

        Assert.Equal(fails, FindingOf(Crashes, SendAsync)?.StartsWith("liveness.no-recovery", StringComparison.Ordinal) ?? false);
    }

    [Fact]
    public void A_cached_failure_is_found_although_it_is_seldom_asked_for() => Assert.StartsWith(
        "liveness.no-recovery",
        FindingOf(Crashes, static async stop =>
        {
            Task? failed = null;
            for (; ; await Task.Delay(failed is null ? 100 : 5000, stop))
            {
                using var next = new TcpClient();
                Task call = failed ?? next.ConnectAsync("store", 7000, stop).AsTask();
                try
                {
                    await call;
                }
#pragma warning disable CA1031 // Such a loop is the subject.
                catch (Exception)
#pragma warning restore CA1031
                {
                    failed = call;
                }
            }
        }),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, "unhandled.OperationCanceledException")]
    public void A_service_must_not_take_a_timeout_for_its_stop(bool asksItsToken, string? expected) => Assert.Equal(
        expected,
        FindingOf(new() { Kinds = [MachineFaultKind.CutOff] }, stop =>
        {
            HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
            builder.Services.AddHostedService(_ => new Poller(asksItsToken));
            return builder.Build().RunAsync(stop);
        })?.Split(' ')[0]);

    [Theory]
    [InlineData(2, null)]
    [InlineData(3, "liveness.no-progress")]
    public void A_majority_must_be_enough(int needed, string? expected) => Assert.Equal(expected, Enumerable.Range(1, 10)
        .Select(seed => Runs.Of(
            (world, harness) =>
            {
                long writes = 0;
                Machine[] replicas = [.. Enumerable.Range(1, 3).Select(number => world.AddMachine($"r{number}", new()))];
                Array.ForEach(replicas, static replica => replica.Boot(static (_, stop) => AcceptAsync(greets: false, stop)));
                world.AddMachine("writer", new()).Boot(async (_, stop) =>
                {
                    for (; ; await Task.Delay(200, stop))
                    {
                        bool[] answers = await Task.WhenAll(replicas.Select(static replica => ReachesStoreAsync(replica.Name)));
                        writes += answers.Count(static answer => answer) >= needed ? 1 : 0;
                    }
                });
                return RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), replicas, new() { Progress = () => writes });
            },
            (ulong)seed).Violation?.Name).FirstOrDefault(static name => name is not null));

    [Fact]
    public void A_server_that_the_scenario_cannot_reach_owes_it_no_progress() => Assert.All(
        Enumerable.Range(1, 10),
        static seed => Assert.Null(Runs.Of(
            static async (world, harness) =>
            {
                long calls = 0;
                Machine store = world.AddMachine("store", new());
                store.Boot(static (_, stop) => AcceptAsync(greets: false, stop));
                var options = new RandomFaultOptions { Kinds = [MachineFaultKind.CutOff], Progress = () => calls };
                Task faults = RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), [store], options);
                for (; !faults.IsCompleted; await Task.Delay(500))
                {
                    calls += await ReachesStoreAsync() ? 1 : 0;
                }

                await faults;
            },
            (ulong)seed).Violation));

    private static string? FindingOf(RandomFaultOptions faults, Func<CancellationToken, Task> server, bool greets = false) =>
        Runs.Of(async (world, harness) =>
        {
            Machine store = world.AddMachine("store", new());
            store.Boot((_, stop) => AcceptAsync(greets, stop));
            await Task.Delay(100);
            world.AddMachine("server", new()).Boot((_, stop) => server(stop));
            await Task.Delay(2000);
            await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), [store], faults);
        }).Violation is { } violation ? RunFindings.NameOf(violation) : null;

    private static Task ServeAsync(Delegate handler, CancellationToken stop)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        WebApplication app = builder.Build();
        app.MapGet("/", handler);
        return app.RunAsync(stop);
    }

    private static async Task<bool> ReachesStoreAsync(string host = "store")
    {
        using var client = new TcpClient();
        using var limit = new CancellationTokenSource(300);
        return await Record.ExceptionAsync(() => client.ConnectAsync(host, 7000, limit.Token).AsTask()) is null;
    }

    private static async Task PollAsync(int pause, CancellationToken stop)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(2) };
        await Task.Delay(100, stop);
        for (; ; await Task.Delay(pause, stop))
        {
            Assert.True(await Record.ExceptionAsync(() => http.GetAsync("http://server/", stop)) is null or TaskCanceledException);
        }
    }

    private static async Task AcceptAsync(bool greets, CancellationToken stop)
    {
        using var listener = new TcpListener(IPAddress.Any, 7000);
        List<TcpClient> clients = [];
        listener.Start();
        try
        {
            while (true)
            {
                clients.Add(await listener.AcceptTcpClientAsync(stop));
                await (greets ? clients[^1].GetStream().WriteAsync(new byte[1], stop) : default);
            }
        }
        finally
        {
            clients.ForEach(static client => client.Dispose());
        }
    }

    private sealed class Breaker
    {
        private DateTime _openUntil;

        public async Task CallAsync()
        {
            using var client = new TcpClient();
            try
            {
                await (DateTime.UtcNow < _openUntil ? throw new InvalidOperationException("open") : client.ConnectAsync("store", 7000));
            }
            catch (SocketException)
            {
                _openUntil = DateTime.UtcNow.AddSeconds(5);
                throw;
            }
        }
    }

    private sealed class Poller(bool asksItsToken) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            for (bool goesOn = true; goesOn; await Task.Delay(goesOn ? 100 : 0, CancellationToken.None))
            {
                using var client = new TcpClient();
                using var limit = new CancellationTokenSource(300);
                try
                {
                    await client.ConnectAsync("store", 7000, limit.Token);
                }
                catch (OperationCanceledException)
                {
                    goesOn = asksItsToken && !stoppingToken.IsCancellationRequested;
                }
            }
        }
    }
}
