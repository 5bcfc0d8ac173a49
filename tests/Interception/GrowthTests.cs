using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>What a <see cref="StopTest"/> finds beyond the shared table: by repeating a component, and after a fault.</summary>
public sealed class GrowthTests
{
    private const string Pooled = "Data Source=notes.db", Unpooled = $"{Pooled};Pooling=False";

    [Fact]
    public void A_static_event_that_keeps_each_component_is_named() => Assert.Contains(
        $"in {typeof(Ticker)}.Tick\"", FailureOf(static part => Ticker.Tick += part.Count), StringComparison.Ordinal);

    [Fact]
    public void A_static_field_may_keep_the_latest_component() => Assert.Null(FailureOf(static part => Ticker.Latest = part));

    [Fact]
    public void A_job_on_a_static_thread_is_the_work_of_its_component() =>
        Assert.Contains("\"job ", FailureOf(static part => Worker.Jobs.Add(part.Sleep)), StringComparison.Ordinal);

    [Fact]
    public void Work_that_ends_before_the_next_start_is_still_a_leak() =>
        Assert.Contains(nameof(Part.WaitAsync), FailureOf(static _ => GC.KeepAlive(Part.WaitAsync(50))), StringComparison.Ordinal);

    [Fact]
    public void A_timer_that_replaces_itself_multiplies() =>
        Assert.Contains(nameof(Part.Rearm), FailureOf(static _ => Part.Rearm(null)), StringComparison.Ordinal);

    [Theory]
    [InlineData("task")]
    [InlineData("file")]
    public void What_only_a_new_disk_begins_is_a_leak(string work) => Assert.Contains("stop.outlived", FailureOf(part =>
    {
        if (!File.Exists("data.db"))
        {
            FileStream created = File.Create("data.db");
            part.Kept = work == "file" ? created : Part.WaitAsync(Timeout.Infinite);
            (work == "file" ? null : created)?.Dispose();
        }
    }), StringComparison.Ordinal);

    [Fact]
    public void A_file_that_keeps_out_later_components_is_a_leak() => Assert.Contains(
        "file *.lock",
        FailureOf(static part => Record.Exception(
            () => part.Kept = File.Open("own.lock", FileMode.Create, FileAccess.Write, FileShare.None))),
        StringComparison.Ordinal);

    [Fact]
    public void A_scenario_is_repeated_only_after_its_run()
    {
        List<string> events = [];
        SimulationTest.Run(
            async (world, _) =>
            {
                events.Clear();
                await world.AddMachine("server", new()).Boot(async (_, _) =>
                {
                    Ticker.Loop ??= Part.WaitAsync(Timeout.Infinite);
                    await Task.Delay(10, CancellationToken.None);
                    events.Add("ended");
                }).Exited;
                Assert.Single(events);
            },
            options: new() { Seeds = 1, Jobs = 1, RepeatsInNewProcess = false });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_watcher_counts_if_it_calls_the_program(bool hasHandler) => Assert.Equal(hasHandler, FailureOf(part =>
    {
        var watcher = new FileSystemWatcher(Directory.CreateDirectory("inbox").FullName) { EnableRaisingEvents = true };
        watcher.Created += hasHandler ? (_, _) => part.Count() : null;
    })?.Contains("watcher with the handler", StringComparison.Ordinal) ?? false);

    [Theory]
    [InlineData(Pooled, "dispose", null)]
    [InlineData(Unpooled, "forget", "SQLite database")]
    [InlineData(Pooled, "begin", "SQLite transaction")]
    public void Only_a_pool_may_keep_a_database_open(string settings, string then, string? expected)
    {
        string? failure = FailureOf(part =>
        {
            var connection = new SqliteConnection(settings);
            connection.Open();
            part.Kept = then == "begin" ? connection.BeginTransaction() : connection;
            (then == "dispose" ? connection : null)?.Dispose();
        });

        Assert.True(expected is null ? failure is null : failure?.Contains($"[\"{expected}\"]", StringComparison.Ordinal), failure);
    }

    [Fact]
    public void A_timer_must_end_after_a_failed_stop() => Assert.Contains(
        "because of the fault; still alive: a timer",
        FailureOf(60, static () => StopTest.Run(static _ => new[] { new Timer(static _ => { }, null, 100, 100) }, new()
        {
            Stop = static async (timers, token) =>
            {
                await File.WriteAllTextAsync("state.txt", "stopped", token);
                await timers[0].DisposeAsync();
            },
        })),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_start_that_a_fault_holds_up_must_follow_its_token(bool follows) => Assert.Equal(
        !follows,
        FailureOf(60, () => StopTest.Run(static _ => new Part(static _ => { }), new()
        {
            Start = (_, token) => ConnectAsync(follows ? token : default),
            Peers = [new("broker", static (_, stop) => ListenAsync(stop))],
        }))?.Contains("stop.start-hangs in", StringComparison.Ordinal) ?? false);

    [Fact]
    public void The_stop_of_a_wrapped_host_includes_the_disposal_of_its_singletons() =>
        Assert.Null(FailureOf(20, static () => StopTest.Run(static _ => new Wrapper())));

    private static string? FailureOf(Action<Part> start) => FailureOf(10, () => StopTest.Run(_ => new Part(start)));

    private static string? FailureOf(int plans, Action test) => Record.Exception(() => VerdictOnly.Run(plans, test))?.Message;

    private static async Task ListenAsync(CancellationToken stop)
    {
        using var listener = new TcpListener(IPAddress.Any, 7000);
        listener.Start();
        await Task.Delay(Timeout.Infinite, stop);
    }

    private static async Task ConnectAsync(CancellationToken token)
    {
        while (true)
        {
            using var client = new TcpClient();
            try
            {
                await client.ConnectAsync("broker", 7000, token);
                return;
            }
            catch (SocketException)
            {
                await Task.Delay(500, token);
            }
        }
    }

    private sealed class Part(Action<Part> start)
    {
        private int _count;

        public object? Kept { get; set; }

        public static async Task WaitAsync(int milliseconds) => await Task.Delay(milliseconds);

        public static void Rearm(object? state) => GC.KeepAlive(new Timer(Rearm, state, 1000, Timeout.Infinite));

        public void Start() => start(this);

        public void Stop() => Count();

        public void Count() => _count++;

        public void Sleep()
        {
            Thread.Sleep(5000);
            Count();
        }
    }

    private static class Ticker
    {
#pragma warning disable CS0067 // It only keeps its handlers.
        public static event Action? Tick;
#pragma warning restore CS0067

        public static Part? Latest { get; set; }

        public static Task? Loop { get; set; }
    }

    private static class Worker
    {
        static Worker() => new Thread(static () =>
        {
            while (true)
            {
                Jobs.Take()();
            }
        })
        { IsBackground = true }.Start();

        public static BlockingCollection<Action> Jobs { get; } = [];
    }

    private sealed class Wrapper : IAsyncDisposable
    {
        private readonly IHost _host;

        public Wrapper()
        {
            HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
            builder.Services.AddSingleton(static _ => new Sweeper());
            _host = builder.Build();
            _ = _host.Services.GetRequiredService<Sweeper>();
        }

        public Task StartAsync(CancellationToken token) => _host.StartAsync(token);

        public Task StopAsync(CancellationToken token) => _host.StopAsync(token);

        public ValueTask DisposeAsync() => ((IAsyncDisposable)_host).DisposeAsync();
    }

    private sealed class Sweeper : IDisposable
    {
        private readonly CancellationTokenSource _stop = new();

        public Sweeper() => _ = SweepAsync(_stop.Token);

        public void Dispose()
        {
            _stop.Cancel();
            _stop.Dispose();
        }

        private static async Task SweepAsync(CancellationToken stop) => await Task.Delay(Timeout.Infinite, stop);
    }
}
