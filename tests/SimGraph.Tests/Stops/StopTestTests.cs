using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Stops.Components;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Stops;

public sealed class StopTestTests
{
    private const int Plans = 100;

    [Fact]
    public void No_task_outlives_Stop() => StopTest.Run(platform => new EchoServer(platform), new()
    {
        Client = (platform, token) => EchoServer.AskAsync(platform, token),
    });

    [Theory]
    [InlineData(Mistake.HandlersAreForgotten, "stop.outlived")]
    [InlineData(Mistake.ReadLacksToken, "stop.hangs")]
    public void A_loop_is_cancelled_while_it_serves_clients(Mistake mistake, string? found) => Expect(found, () =>
        StopTest.Run(platform => new EchoServer(platform, mistake), new() { Client = EchoServer.AskAsync }));

    [Theory]
    [InlineData(Mistake.None, null)]
    [InlineData(Mistake.LoopIsNotAwaited, "stop.outlived")]
    [InlineData(Mistake.LoopLacksToken, "stop.hangs")]
    [InlineData(Mistake.ReconnectLacksToken, "stop.hangs")]
    [InlineData(Mistake.TimerKeepsRunning, "stop.outlived")]
    [InlineData(Mistake.LoopThrows, "unhandled.NotSupportedException")]
    public void A_service_is_stopped_and_disposed_while_it_uses_a_peer(Mistake mistake, string? found) => Expect(found, () => StopTest.Run(
        platform => new Heartbeat(platform, mistake),
        new() { Machine = "beating", Peers = [new("server", platform => new EchoServer(platform))] }));

    [Theory]
    [InlineData(Mistake.None, null)]
    [InlineData(Mistake.SecondStopReturnsEarly, null)]
    [InlineData(Mistake.StopMissesStart, null)]
    [InlineData(Mistake.QueueIsNotDrained, "stop.call-pending")]
    [InlineData(Mistake.CallForgetsWork, "stop.outlived")]
    [InlineData(Mistake.FileStaysOpen, "stop.outlived")]
    public void An_object_is_disposed_while_calls_are_pending(Mistake mistake, string? found) => Expect(found, () => StopTest.Run(
        platform => Journal.OpenAsync(platform, mistake), new() { Call = (journal, _) => journal.AppendAsync() }));

    [Theory]
    [InlineData(Mistake.None, null)]
    [InlineData(Mistake.SecondStopReturnsEarly, "stop.outlived")]
    [InlineData(Mistake.StopMissesStart, "stop.outlived")]
    public void Options_add_concurrent_stops_and_stops_during_the_start(Mistake mistake, string? found) => Expect(found, () => StopTest.Run(
        platform => new Journal(platform, mistake),
        new() { Call = (journal, _) => journal.AppendAsync(), ConcurrentStops = true, StopsDuringStart = true }));

    [Theory]
    [InlineData(Mistake.None, null)]
    [InlineData(Mistake.HandlersAreForgotten, "stop.outlived")]
    [InlineData(Mistake.LoopThrows, "unhandled.NotSupportedException")]
    public void A_background_service_may_leave_cancelled_waits_to_unwind(Mistake mistake, string? found) => Expect(found, () =>
        StopTest.Run(platform => new Sweeper(platform, mistake), new() { Call = (one, token) => one.AskAsync(token) }));

    [Theory]
    [InlineData(Mistake.None, null)]
    [InlineData(Mistake.RefreshIsForgotten, "stop.outlived")]
    [InlineData(Mistake.TimerKeepsRunning, "stop.outlived")]
    public void What_a_late_call_starts_must_end_but_a_lost_timeout_need_not(Mistake mistake, string? found) => Expect(found, () =>
        StopTest.Run(platform => new Cache(platform, mistake), new() { Call = (cache, _) => cache.GetAsync() }), 2 * Plans);

    [Theory]
    [InlineData(Mistake.None, null)]
    [InlineData(Mistake.FailedOpenLeavesLoop, "stop.outlived")]
    [InlineData(Mistake.FailedStopLeavesLoop, "stop.outlived")]
    public void Tasks_must_end_although_the_start_or_the_stop_has_thrown(Mistake mistake, string? found) =>
        Expect(found, () => StopTest.Run(platform => Spool.OpenAsync(platform, mistake)), 5 * Plans);

    [Fact]
    public void Tasks_must_end_although_the_run_has_thrown() => Assert.Matches(
        @"RunAsync has thrown NetworkException because of the fault; still alive: .*AnswerAsync.* \(started by RunAsync\)",
        Assert.Throws<SimulationFailedException>(() => StopTest.Run(
            platform => new EchoServer(platform, Mistake.FailedRunLeavesHandlers), new() { Client = EchoServer.AskAsync })).Message);

    [Fact]
    public void A_start_may_need_a_peer_that_first_reads_its_disk() => StopTest.Run(platform => new Registration(platform), new()
    {
        Machine = "member",
        Plans = Plans,
        Peers =
        [
            new("server", async (platform, stop) =>
            {
                await using Spool spool = await Spool.OpenAsync(platform, Mistake.None);
                await new EchoServer(platform).RunAsync(stop);
            }),
        ],
    });

    [Fact]
    public void A_pass_names_the_latest_stop_and_says_that_nothing_has_used_the_component()
    {
        var subject = new UserSubject<Cache>(platform => Task.FromResult(new Cache(platform, Mistake.None)), new(), GetType().Assembly);
        var scenario = new UserScenario<Cache>("pass", subject, subject.CreateAsync);

        string pass = scenario.DescribePass(new Explorer(scenario, new() { Seeds = Plans }).Run(TestContext.Current.CancellationToken));

        Assert.Contains("but nothing has used it. The latest stop came after at least 24 h.", pass, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failure_names_the_line_the_shrunk_plan_and_its_replay()
    {
        string report = Assert.Throws<SimulationFailedException>(() => StopTest.Run(
            (platform, stop) => new EchoServer(platform, Mistake.HandlersAreForgotten).RunAsync(stop),
            new() { Client = EchoServer.AskAsync })).Message;

        Assert.Matches(@"Components\.cs:\d+", report);
        Assert.Contains("SIMGRAPH_REPLAY", report, StringComparison.Ordinal);
        Assert.Matches(@"(?s)The plan:\n  1\. Start the program\.\n  2\. Call it from 1 client, .*Stop it\.\n\n", report);
        Assert.DoesNotContain("Inject a fault", report, StringComparison.Ordinal);
    }

    [Fact]
    public void A_property_in_which_no_call_succeeds_is_inconclusive()
    {
        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(() => StopTest.Run(
            platform => new Heartbeat(platform, Mistake.None), new() { Client = EchoServer.AskAsync, Plans = 10 }));

        Assert.Null(failure.Violation);
        Assert.Matches("(?s)no call has succeeded.*threw NetworkException: connect to server:7000", failure.Message);
        Assert.DoesNotContain("SIMGRAPH_TIME", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_assertion_in_a_call_is_a_violation() => Expect("unhandled.FailException", () => StopTest.Run(
        platform => new Journal(platform, Mistake.None),
        new()
        {
            Call = async (journal, _) =>
            {
                await journal.AppendAsync();
                Assert.Fail("a wrong answer");
            },
        }));

    [Fact]
    public void A_start_that_runs_until_the_stop_is_reported() => Expect("stop.start-hangs", () => StopTest.Run(
        platform => new EchoServer(platform),
        new() { Start = (server, token) => server.RunAsync(token), Stop = (_, _) => Task.CompletedTask }));

    [Fact]
    public void A_component_that_cannot_be_started_or_stopped_is_refused()
    {
        Assert.Contains("set the option Stop or Run", Refusal(() => StopTest.Run(_ => new object())), StringComparison.Ordinal);
        Assert.Contains("call it in the option Start", Refusal(() => StopTest.Run(_ => new NeedsPort())), StringComparison.Ordinal);
        Assert.Contains(
            "'server' is taken",
            Refusal(() => StopTest.Run(platform => new EchoServer(platform), new() { Peers = [new("server", EchoServer.AskAsync)] })),
            StringComparison.Ordinal);
    }

    private static string Refusal(Action test) => Assert.Throws<ArgumentException>(test).Message;

    private static void Expect(string? violation, Action test, int plans = Plans)
    {
        if (violation is null)
        {
            VerdictOnly.Run(plans, test);
            return;
        }

        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(() => VerdictOnly.Run(plans, test));
        Assert.True(failure.Violation?.Name == violation, failure.Message);
    }

    private sealed class NeedsPort
    {
        public int Port { get; private set; }

        public void Start(int port) => Port = port;

        public void Stop() => Port = 0;
    }
}
