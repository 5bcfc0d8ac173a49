using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Reports;

/// <summary>An indexer gives up and says so, while two writers continue and suffer faults.</summary>
public sealed partial class FailedPartTests
{
    [Theory]
    [InlineData("a document cannot be found")]
    [InlineData("indexer lacks a document")]
    public void The_story_has_the_logged_error_with_its_level_and_its_line(string message) => Assert.Matches(
        @"indexer CRITICAL Indexer: The queue is too long    FailedPartTests.IndexAsync \(FailedPartTests.cs:\d+\)",
        Show(message).ToString());

    [Fact]
    public void The_event_log_shows_the_level_of_each_line()
    {
        string[] log = [.. Show("a document cannot be found").Run.Events.Select(EventLine.Format)];

        Assert.Contains(log, static line => line.Contains("critical: Indexer: The queue is too long", StringComparison.Ordinal));
        Assert.Contains(log, static line => line.Contains("information: Writer: Failed and corrupt", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("indexer lacks a document")]
    [InlineData("a document is missing in `indexer`.")]
    public void A_hang_shows_only_the_named_machine_with_its_state_and_its_chain_of_waits(string message)
    {
        string report = Show(message).ToString();

        Assert.Contains("indexer: idle", report, StringComparison.Ordinal);
        Assert.DoesNotContain("writer-", report, StringComparison.Ordinal);
        Assert.Matches(
            @"indexer main, since 0.0\d\d s: FailedPartTests.IndexAsync \(FailedPartTests.cs:\d+\) → "
                + @"FailedPartTests.GiveUpAsync \(.*:\d+\) → FailedPartTests.SleepAsync",
            report);
    }

    [Fact]
    public void A_stuck_task_is_shown_although_the_message_names_only_who_waits_for_it() =>
        Assert.Contains("indexer main, since", Show("writer-a gets no answer").ToString(), StringComparison.Ordinal);

    [Fact]
    public void A_leak_shows_no_waits_of_other_machines() => Assert.DoesNotContain(
        "indexer main, since", Show("writer-a keeps a file", ViolationClass.Leak).ToString(), StringComparison.Ordinal);

    [Fact]
    public void A_fault_is_not_deciding_if_the_run_fails_without_it() =>
        Assert.False(Show("a document cannot be found").Run.Story.IsDeciding);

    private static FailureReport Show(string message, ViolationClass kind = ViolationClass.Liveness)
    {
        var scenario = new FunctionScenario("indexer", (world, harness) => PlayAsync(world, harness, message, kind), new());
        var found = ViolationGroup.OfRun(scenario.Run(new ScenarioRequest { Seed = 1 }).Result.Violation!, 1, new RunCommands("again"));
        return new FailureAnalysis(scenario, Profiles.Swarm, static path => new(path)).Show(found);
    }

    private static async Task PlayAsync(World world, IPlatform harness, string message, ViolationClass kind)
    {
        world.DescribeState = static () => ["indexer: idle", "writer-a writer-b: busy"];
        Machine[] writers = [world.AddMachine("writer-a", new()), world.AddMachine("writer-b", new())];
        Array.ForEach(writers, static writer => writer.Boot(WriteAsync));
        world.AddMachine("indexer", new()).Boot(IndexAsync);
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(60), writers);
        world.Fail(kind, "search.behind", message);
    }

    private static async Task WriteAsync(IPlatform platform, CancellationToken stop)
    {
        ILogger log = platform.Logging.CreateLogger("Writer");
        while (await platform.Clock.TryDelayAsync(TimeSpan.FromSeconds(1), stop))
        {
            Wrote(log);
        }
    }

    private static async Task IndexAsync(IPlatform platform, CancellationToken stop)
    {
        for (int document = 0; document < 5; document++)
        {
            await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(1), stop);
        }

        GivesUp(platform.Logging.CreateLogger("Indexer"));
        await GiveUpAsync(platform, stop);
    }

    private static async Task GiveUpAsync(IPlatform platform, CancellationToken stop) => await SleepAsync(platform, stop).WaitAsync(stop);

    private static async Task SleepAsync(IPlatform platform, CancellationToken stop) =>
        await platform.Clock.DelayAsync(TimeSpan.FromDays(1), stop);

    [LoggerMessage(1, LogLevel.Information, "Failed and corrupt are only words")]
    private static partial void Wrote(ILogger logger);

    [LoggerMessage(2, LogLevel.Critical, "The queue is too long")]
    private static partial void GivesUp(ILogger logger);
}
