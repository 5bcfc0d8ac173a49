using System.Collections.Concurrent;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Testing;

/// <summary>The verdicts that small programs of a library user get.</summary>
public sealed class LibraryVerdictTests
{
    private static readonly SimulationTestOptions OneSeed = new() { Seeds = 1, Jobs = 1, RepeatsInNewProcess = false };

    [Fact]
    public void A_lost_write_is_found_after_many_failed_writes() => Assert.Contains("not-linearizable", FailureOf(async (world, _, _) =>
    {
        KeyValueHistory history = await AfterFailedWritesAsync(world);
        await history.PutAsync("client", "key", "confirmed", () => Task.CompletedTask);
        await history.GetAsync("client", "key", () => Task.FromResult(""));
        history.Check();
    }));

    [Theory]
    [InlineData("", true)]
    [InlineData("refused", false)]
    public void A_refused_write_must_not_be_read(string read, bool passes) => Assert.Equal(passes, FailureOf(async (world, _, _) =>
    {
        var history = new KeyValueHistory(world);
        await history.TryPutAsync("client", "key", "refused", () => Task.FromResult(false));
        await history.GetAsync("client", "key", () => Task.FromResult(read));
        history.Check();
    }) is null);

    [Fact]
    public void A_store_that_never_answers_is_inconclusive() => Assert.Contains(
        "no history has a successful read", FailureOf(async (world, _, _) => (await AfterFailedWritesAsync(world)).Check()));

    [Fact]
    public void An_invariant_is_checked_after_the_last_step() => Assert.Equal("invariant.is-covered", new World(new()).Run(
        static async (world, harness) =>
        {
            int balance = 10;
            world.AddInvariant("is covered", () => balance >= 0);
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            balance -= 14;
        }).Violation?.Name);

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, "liveness.time-limit")]
    public void A_scenario_may_wait_for_a_week_but_not_poll_for_it(bool atOnce, string? expected) => Assert.Equal(
        expected,
        new World(new()).Run(async (world, harness) =>
        {
            static async Task PollAsync(IPlatform platform, CancellationToken stop)
            {
                while (platform.Clock.GetUtcNow() < World.Epoch.AddDays(7))
                {
                    await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), stop);
                }
            }

            Incarnation polling = world.AddMachine("m", new()).Boot(PollAsync);
            await (atOnce ? harness.Clock.DelayAsync(TimeSpan.FromDays(7), CancellationToken.None) : polling.Exited);
        }).Violation?.Name);

    [Fact]
    public void A_deadlock_is_named_after_the_innermost_method_of_each_machine()
    {
        Violation? deadlock = new World(new WorldOptions { Seed = 1 }).Run(async (world, harness) =>
        {
            world.AddMachine("idle", new()).Boot((_, _) => IdleAsync());
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            await HangAsync();
        }).Violation;

        Assert.Matches("^liveness.deadlock in .*HangAsync.*, .*IdleAsync", RunFindings.NameOf(deadlock!));
    }

    [Fact]
    public void An_interrupt_ends_a_long_test_which_then_does_not_pass()
    {
        using var interrupt = new CancellationTokenSource();
        var scenario = new FunctionScenario("long", (_, _) => Task.FromResult(Cancel()), OneSeed.Network);
        bool Cancel()
        {
            interrupt.Cancel();
            return true;
        }

        Assert.Throws<OperationCanceledException>(
            () => new TimedTest(scenario, OneSeed with { Seeds = null }, new("test"), interrupt.Token).Run(TimeSpan.FromDays(1)));
    }

    [Fact]
    public void A_test_can_demand_a_number_of_seeds_instead_of_a_time()
    {
        var seeds = new ConcurrentBag<ulong>();
        SimulationTestOptions options = OneSeed with { Seeds = 3, RepeatsInNewProcess = true };
        var scenario = new FunctionScenario("seeds", async (world, _) => seeds.Add(world.Options.Seed), options.Network);

        SimulationTest.Run(scenario, options: options);

        Assert.Equal([1ul, 2, 3], seeds.Distinct().Order().ToArray());
        Assert.Equal("3 seeds passed.", new TimedTest(scenario, options, new("test")).Run(time: null));
        Assert.Throws<ArgumentException>(() => SimulationTest.Run(scenario, TimeSpan.FromSeconds(1), options));
    }

    [Theory]
    [InlineData("m")]
    [InlineData("0.0.0.0")]
    [InlineData("::")]
    public void A_leaked_connection_names_the_code_that_accepted_it(string host)
    {
        string? failure = FailureOf(async (_, platform, stop) =>
        {
            await using IListener listener = await platform.Network.ListenAsync(new(host, 1), stop);
            Task accepted = AcceptAndForgetAsync(listener, stop);
            await using IConnection client = await platform.Network.ConnectAsync(new("m", 1), stop);
            await accepted;
        });

        Assert.Contains("created by main", failure);
        Assert.Contains(nameof(AcceptAndForgetAsync), failure);
    }

    [Fact]
    public void A_program_may_end_with_a_wait_that_has_a_timeout() => Assert.Null(FailureOf(async (_, platform, stop) =>
    {
        async Task WorkAsync() => await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), stop);
        await WorkAsync().WaitAsync(TimeSpan.FromSeconds(9), platform.Clock, stop);
    }));

    private static async Task IdleAsync() => await new TaskCompletionSource().Task;

    private static async Task HangAsync() => await new TaskCompletionSource().Task;

    private static async Task AcceptAndForgetAsync(IListener listener, CancellationToken stop) => await listener.AcceptAsync(stop);

    private static async Task<KeyValueHistory> AfterFailedWritesAsync(World world)
    {
        var history = new KeyValueHistory(world);
        for (int i = 0; i < 30; i++)
        {
            await Assert.ThrowsAsync<IOException>(() => history.PutAsync("client", "key", $"{i}", () => throw new IOException()));
        }

        return history;
    }

    private static string? FailureOf(Func<World, IPlatform, CancellationToken, Task> program) => Record.Exception(() => SimulationTest.Run(
        (world, _) => world.AddMachine("m", new()).Boot((platform, stop) => program(world, platform, stop)).Exited,
        options: OneSeed))?.Message;
}
