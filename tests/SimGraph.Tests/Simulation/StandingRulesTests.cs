using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>Each test runs a program that breaks a rule, and a similar one that keeps it.</summary>
public sealed class StandingRulesTests
{
    private static readonly TimeSpan Millisecond = TimeSpan.FromMilliseconds(1);
    private static readonly MachineOptions Strict = new() { ReportsObligations = true };
    private static readonly NetworkAddress Here = new("m", 1);

    [Theory]
    [InlineData(false, "stop.token-lost")]
    [InlineData(true, null)]
    public void A_wait_needs_a_token(bool hasToken, string? expected) => Assert.Equal(
        expected, ViolationOf((platform, stop) => platform.Clock.DelayAsync(Millisecond, hasToken ? stop : CancellationToken.None)));

    [Fact]
    public void An_ordinary_program_may_wait_without_a_token() => Assert.Null(
        ViolationOf(static (platform, _) => platform.Clock.DelayAsync(Millisecond, CancellationToken.None), new MachineOptions()));

    [Theory]
    [InlineData(false, "stop.not-released")]
    [InlineData(true, null)]
    public void A_program_releases_what_it_took(bool releases, string? expected) => Assert.Equal(
        expected, ViolationOf((platform, _) => new TaskScope(platform.Tasks, "empty") is var scope && releases
            ? scope.StopAsync() : Task.CompletedTask));

    [Theory]
    [InlineData("answers another", "liveness.request-unanswered")]
    [InlineData("answers", null)]
    [InlineData("abandons", null)]
    public void A_server_answers_what_it_accepted(string action, string? expected) => Assert.Equal(expected, ViolationOf((platform, _) =>
    {
        IStopObserver observer = StopObserver.Current!;
        observer.Accepts(platform, request: 1, "read", CancellationToken.None);
        observer.Answers(platform, request: action == "answers" ? 1UL : 2);
        if (action == "abandons")
        {
            observer.AbandonsRequests();
        }

        return Task.CompletedTask;
    }));

    [Theory]
    [InlineData("forgets", "liveness.request-unanswered")]
    [InlineData("answers", null)]
    [InlineData("loses the connection", null)]
    public void A_handler_answers_before_it_ends(string action, string? expected) =>
        Assert.Equal(expected, ViolationOf(async (platform, stop) =>
        {
            using var connection = new CancellationTokenSource();
            using (StopObserver.Current!.Handles(platform, request: 1, "read", connection.Token))
            {
                StopObserver.Current.Answers(platform, request: action == "answers" ? 1UL : 2);
                await (action == "loses the connection" ? connection.CancelAsync() : Task.CompletedTask);
            }

            // A client that gives up afterwards excuses nothing.
            await platform.Clock.DelayAsync(Millisecond, stop);
            connection.Cancel();
        }));

    [Theory]
    [InlineData(1_000, null)]
    [InlineData(3_000, "liveness.busy-retry")]
    public void An_ordinary_program_may_have_a_batch_of_calls_fail(int calls, string? expected) => Assert.Equal(expected, ViolationOf(
        async (platform, stop) =>
        {
            for (int call = 0; call < calls; call++)
            {
                await Assert.ThrowsAsync<NetworkException>(() => platform.Network.ConnectAsync(Here, stop).AsTask());
            }
        },
        new MachineOptions()));

    [Theory, Slow]
    [InlineData(1_000, 1, 101_000, null)]
    [InlineData(1_000, 20, 101_000, null, Traits = [NightlyAttribute.Trait, "seeds"])]
    [InlineData(10, 1, 12_000, null)]
    [InlineData(10, 1, 101_000, "liveness.busy-without-input")]
    public void An_ordinary_program_may_poll_or_compute(int microseconds, int timers, int waits, string? expected) =>
        Assert.Equal(expected, ViolationOf(
            async (platform, stop) =>
            {
                await Assert.ThrowsAsync<NetworkException>(() => platform.Network.ConnectAsync(Here, stop).AsTask());
                for (int round = 0; round < waits / timers; round++)
                {
                    await Task.WhenAll(
                        Enumerable.Range(0, timers).Select(_ => platform.Clock.DelayAsync(TimeSpan.FromMicroseconds(microseconds), stop)));
                }
            },
            new MachineOptions()));

    [Fact]
    public void An_ordinary_program_may_pace_what_it_sends() => Assert.Null(Worlds.Run(1, static async (world, _) =>
    {
        world.AddMachine("m", new MachineOptions()).Boot(static async (platform, stop) =>
        {
            await using IListener listener = await platform.Network.ListenAsync(Here, stop);
            await using IConnection connection = await listener.AcceptAsync(stop);
            await Worlds.UntilStoppedAsync(stop);
        });
        await world.AddMachine("sender", new MachineOptions()).Boot(static async (platform, stop) =>
        {
            await platform.Clock.DelayAsync(Millisecond * 100, stop);
            await using IConnection connection = await platform.Network.ConnectAsync(Here, stop);
            for (int tick = 0; tick < 110_000; tick++)
            {
                if (tick % 1_000 == 0)
                {
                    await connection.WriteAsync(new byte[1], stop);
                }

                await platform.Clock.DelayAsync(Millisecond / 20, stop);
            }
        }).Exited;
    }).Violation?.Name);

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, "liveness.busy-retry")]
    public void An_ordinary_program_may_fall_back_but_not_spin_on_a_full_disk(bool isFull, string? expected) =>
        Assert.Equal(expected, Worlds.Run(1, async (world, _) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            await machine.Boot(async (platform, stop) =>
            {
                await using IFile file = await platform.Disk.OpenAsync("log", FileOpenMode.CreateNew, stop);
                machine.Disk.FillFor(TimeSpan.FromHours(1));
                for (int item = 0; item < 2_500; item++)
                {
                    await Assert.ThrowsAsync<DiskException>(() => isFull ? file.WriteAsync(0, new byte[1], stop).AsTask()
                        : platform.Disk.OpenAsync("optional", FileOpenMode.Existing, stop).AsTask());
                    await platform.Disk.ExistsAsync("other", stop);
                }
            }).Exited;
        }).Violation?.Name);

    [Theory]
    [InlineData("liveness.busy-retry", "test.later")]
    [InlineData("liveness.busy-retry (task main)", "test.later")]
    [InlineData("liveness.busy-without-input", "liveness.busy-retry")]
    public void An_accepted_rule_hides_no_check(string name, string expected) => Assert.Equal(expected, Worlds.Run(1, async (world, _) =>
    {
        world.Accept(name);
        await world.AddMachine("m", Strict).Boot(static async (platform, stop) =>
        {
            for (int call = 0; call < 300; call++)
            {
                await Assert.ThrowsAsync<NetworkException>(() => platform.Network.ConnectAsync(Here, stop).AsTask());
            }
        }).Exited;
        world.Fail(ViolationClass.Safety, "test.later", "the scenario's own check");
    }).Violation?.Name);

    [Theory]
    [InlineData("connect", 0, "liveness.busy-retry")]
    [InlineData("connect", 1, null)]
    [InlineData("open", 0, "liveness.busy-retry")]
    [InlineData("open", 1, null)]
    [InlineData("open others", 0, null)]
    public void A_retry_needs_a_pause(string call, int pause, string? check) => Assert.Equal(check, ViolationOf(async (platform, stop) =>
    {
        for (int attempt = 0; attempt <= 100; attempt++)
        {
            try
            {
                await using IAsyncDisposable opened = call == "connect" ? await platform.Network.ConnectAsync(Here, stop)
                    : await platform.Disk.OpenAsync(call == "open" ? "missing" : $"missing{attempt}", FileOpenMode.Existing, stop);
            }
            catch (Exception exception) when (exception is NetworkException or DiskException)
            {
                await platform.Clock.DelayAsync(Millisecond * pause, stop);
            }
        }
    }));

    [Theory]
    [InlineData(0, "liveness.busy-retry")]
    [InlineData(1, null)]
    public void Neither_a_lookup_nor_a_periodic_check_is_a_pause(int pause, string? expected) => Assert.Equal(expected, ViolationOf(
        async (platform, stop) =>
        {
            Task retries = RetryAsync();
            while (!retries.IsCompleted)
            {
                await platform.Disk.ExistsAsync("settings", stop);
                await platform.Clock.DelayAsync(Millisecond * 50, stop);
            }

            async Task RetryAsync()
            {
                for (int attempt = 0; attempt < 2_500; attempt++)
                {
                    await platform.Names.ResolveAsync(Here.Host, stop);
                    await Assert.ThrowsAsync<NetworkException>(() => platform.Network.ConnectAsync(Here, stop).AsTask());
                    await platform.Clock.DelayAsync(Millisecond * pause, stop);
                }
            }
        },
        new MachineOptions()));

    [Theory]
    [InlineData(0, "liveness.busy-retry")]
    [InlineData(1, null)]
    public void Callers_that_queue_for_a_lock_each_have_their_pause(int pause, string? expected) => Assert.Equal(expected, ViolationOf(
        async (platform, stop) =>
        {
            var connecting = new AsyncLock();
            await Task.WhenAll(Enumerable.Range(0, 50).Select(async _ =>
            {
                for (int attempt = 0; attempt < 50; attempt++)
                {
                    using (await connecting.EnterAsync(stop))
                    {
                        await Assert.ThrowsAsync<NetworkException>(() => platform.Network.ConnectAsync(Here, stop).AsTask());
                    }

                    await platform.Clock.DelayAsync(Millisecond * pause, stop);
                }
            }));
        },
        new MachineOptions()));

    [Theory]
    [InlineData(1, true, "liveness.busy-without-input")]
    [InlineData(10, true, null)]
    [InlineData(1, false, null)]
    public void A_process_without_input_seldom_wakes(int interval, bool usesNetwork, string? expected) =>
        Assert.Equal(expected, ViolationOf(async (platform, stop) =>
        {
            if (usesNetwork)
            {
                await Assert.ThrowsAsync<NetworkException>(() => platform.Network.ConnectAsync(Here, stop).AsTask());
            }

            for (int round = 0; round <= 900; round++)
            {
                await platform.Clock.DelayAsync(Millisecond * interval, stop);
            }
        }));

    [Theory]
    [InlineData(0, false, "liveness.busy-while-idle")]
    [InlineData(20, true, "liveness.request-unanswered")]
    [InlineData(20, false, null)]
    public void An_idle_system_becomes_quiet(int pause, bool keepsRequest, string? expected)
    {
        RunResult result = Worlds.Run(1, (world, harness) => new IdleRun(world, harness, Millisecond * pause, keepsRequest).RunAsync());

        Assert.Equal(expected, result.Violation?.Name);
    }

    private static string? ViolationOf(Func<IPlatform, CancellationToken, Task> program, MachineOptions? options = null) =>
        Worlds.Run(1, async (world, _) => await world.AddMachine("m", options ?? Strict).Boot(program).Exited).Violation?.Name;

    /// <summary>One machine that polls its disk, so that it always has input.</summary>
    private sealed class IdleRun(World world, IPlatform harness, TimeSpan pause, bool keepsRequest)
        : PhasedRun(world, harness, new PhaseTimes(Millisecond, Millisecond * 300, Worlds.StopTimeout))
    {
        public override IReadOnlyList<Machine> Machines { get; } = [world.AddMachine("m", Strict)];

        public override void Boot(Machine machine) => machine.Boot(async (platform, stop) =>
        {
            if (keepsRequest)
            {
                StopObserver.Current!.Accepts(platform, request: 1, "read", stop);
            }

            while (!await platform.Disk.ExistsAsync("work", stop))
            {
                await platform.Clock.DelayAsync(pause, stop);
            }
        });

        protected override void Start(TaskScope faults) => BootAll();

        protected override Task RecoverAsync() => RequireQuietAsync(Millisecond * 100, activityMax: 20);
    }
}
