using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>A test reports all its findings, and a known one hides no other.</summary>
public sealed class FindingsTests
{
    private const string Known = "SimGraph.Tests.Stops.FindingsTests.KnownAsync";
    private const string Hang = "stop.hangs in SimGraph.Tests.Stops.FindingsTests.HangAsync";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly SimulationTestOptions Few = new() { Seeds = 30, RepeatsInNewProcess = false, ShrinkTime = TimeSpan.Zero };

    [Fact]
    public void A_rare_hang_comes_before_the_leak_of_every_plan()
    {
        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(() => StopTest.Run(HangAsync, new() { Plans = 60 }));

        Assert.Equal("stop.hangs", failure.Violation?.Name);
        Assert.Matches($"(?s)Other findings.*LEAK \"{Known}\" in [0-9]+ runs, first seed 1", failure.Message);
        Assert.EndsWith($"Accept = [\"{Hang}\"]", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Known, "stop.hangs")]
    [InlineData("*.KnownAsync", "stop.hangs")]
    [InlineData(Hang, "stop.outlived")]
    [InlineData("KnownAsync,stop.hangs in *", "stop.outlived")]
    [InlineData($"{Known},stop.hangs in *.OtherAsync", "stop.hangs")]
    [InlineData($"{Known},{Hang}", null)]
    public void Only_the_named_findings_are_accepted(string names, string? left)
    {
        Exception? failure =
            Record.Exception(() => VerdictOnly.Run(60, () => StopTest.Run(HangAsync, new() { Accept = names.Split(',') })));

        Assert.Equal(left, failure is null ? null : Assert.IsType<SimulationFailedException>(failure).Violation?.Name);
        Assert.DoesNotContain("Other findings", failure?.Message ?? string.Empty, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("*")]
    [InlineData(" ")]
    public void A_name_that_names_nothing_is_refused(string name) =>
        Assert.Throws<ArgumentException>(() => StopTest.Run(HangAsync, new() { Accept = [name] }));

    [Fact]
    public void A_leak_hides_no_later_assertion_of_its_run()
    {
        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(
            static async (world, harness) =>
            {
                await LeakAsync(world, harness);
                Assert.Fail("the data is lost");
            },
            options: Few));

        Assert.Equal(ViolationClass.Safety, failure.Violation?.Class);
        Assert.Contains($"LEAK \"{Known}\" in 30 runs", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Two_checks_in_one_method_that_they_share_are_two_findings()
    {
        static async Task RequireAsync(bool holds, string otherwise)
        {
            await Task.Yield();
            Assert.True(holds, otherwise);
        }

        string FailureOf(params string[] accepted) => Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(
            async (world, harness) =>
            {
                world.Accept(accepted);
                bool loses = harness.Random.Get("check").Next(2) == 0;
                await RequireAsync(!loses, "an order is lost");
                await RequireAsync(loses, "the service does not recover");
            },
            options: Few)).Message;
        string[] messages = ["is lost", "does not recover"];
        int CountIn(string report) => messages.Count(one => report.Contains(one, StringComparison.Ordinal));

        string both = FailureOf();

        Assert.Equal((2, 1), (CountIn(both), CountIn(FailureOf(both.Split("world.Accept(\"")[^1].Split('"')[0]))));
    }

    [Fact]
    public void Two_assertions_are_two_findings()
    {
        static async Task PlayAsync(World world, IPlatform harness)
        {
            world.Accept("scenario.EqualException in *.CheckStockAsync");
            await (harness.Random.Get("check").Next(2) == 0 ? CheckStockAsync() : CheckMoneyAsync());
        }

        string message = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(PlayAsync, options: Few)).Message;

        Assert.Matches(@"CheckMoneyAsync at FindingsTests.cs:\d+ from FindingsTests.cs:\d+""\);$", message);
    }

    [Fact]
    public void The_story_of_a_leak_ends_at_its_stop()
    {
        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(
            static async (world, harness) =>
            {
                await LeakAsync(world, harness);
                await Task.Delay(Second, harness.Clock, CancellationToken.None);
                world.Machines[0].PowerLoss();
            },
            options: Few));

        Assert.Equal(1, failure.Violation!.At.TotalSeconds, tolerance: 0.01);
        Assert.DoesNotContain("power", failure.Message, StringComparison.Ordinal);
        Assert.EndsWith($"world.Accept(\"{Known}\");", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_test_is_inconclusive_if_every_run_ends_at_an_accepted_finding()
    {
        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(
            static (world, _) =>
            {
                world.Accept("lost");
                world.Fail(ViolationClass.Safety, "lost", "the data is lost");
                return Task.CompletedTask;
            },
            options: Few));

        Assert.Null(failure.Violation);
        Assert.Contains("every run has ended at an accepted finding", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_long_stop_leaves_no_caller_in_its_pause() => StopTest.Run(
        static platform => platform,
        new StopTestOptions<IPlatform>
        {
            Stop = static (platform, token) => Task.Delay(TimeSpan.FromMinutes(9), platform.Clock, token),
            Call = static (_, _) => Task.CompletedTask,
            StopLimit = TimeSpan.FromMinutes(10),
            Plans = 20,
        });

    private static async Task LeakAsync(World world, IPlatform harness)
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot(static (_, stop) => Task.WhenAny(KnownAsync(), Worlds.UntilStoppedAsync(stop)));
        await Task.Delay(Second, harness.Clock, CancellationToken.None);
        await server.StopAsync(Worlds.StopTimeout);
    }

    private static async Task HangAsync(IPlatform platform, CancellationToken stop)
    {
        _ = KnownAsync();
        await Worlds.UntilStoppedAsync(platform.Random.Get("hang").Next(10) == 9 ? CancellationToken.None : stop);
    }

    private static async Task CheckStockAsync() => Assert.Equal(1, await Task.FromResult(0));

    private static async Task CheckMoneyAsync() => Assert.Equal(2, await Task.FromResult(0));

    private static async Task KnownAsync() => await new TaskCompletionSource().Task;
}
