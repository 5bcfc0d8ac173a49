using System.Text.RegularExpressions;
using LockService;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Shrinking;
using Xunit;

namespace SimGraph.Tests.Testing;

/// <summary>Tests the messages of simulation tests that fail or that never hit a required probe.</summary>
public sealed class SimulationTestTests
{
    private static readonly TimeSpan Time = RealTime.NoTimeout;

    [Fact]
    public void A_failed_assertion_is_a_violation_with_its_message_and_the_line_of_the_test()
    {
        SimulationFailedException failure = Fail(() => SimulationTest.Run((world, harness) =>
        {
            Assert.Equal(1, 2);
            return Task.CompletedTask;
        }));
        Assert.Equal(1ul, failure.Seed);
        Assert.Equal((ViolationClass.Safety, "scenario.EqualException"), (failure.Violation!.Class, failure.Violation.Name));
        string[] lines = failure.Message.Split('\n');
        Assert.Equal(
            ["error: SAFETY scenario.EqualException", "  Assert.Equal() Failure: Values differ", "  Expected: 1", "  Actual:   2"],
            lines[..4]);
        Assert.Matches("^ +at .*SimulationTestTests.cs:line [0-9]+$", lines[4]);
        Assert.DoesNotMatch("^ +at ", lines[5]);
    }

    [Fact]
    public void A_broken_simulator_invariant_is_not_a_scenario_failure()
    {
        SimulationFailedException failure = Fail(() => SimulationTest.Run((world, harness) =>
        {
            world.Choose(world.Site("any"), world.Harness, 0);
            return Task.CompletedTask;
        }));
        Assert.Equal(ViolationClass.Harness, failure.Violation!.Class);
    }

    [Fact]
    public void The_summary_of_a_lost_write_has_the_power_loss()
    {
        SimulationFailedException failure = Fail(() => SimulationTest.Run(async (world, harness) =>
        {
            Machine server = world.AddMachine("server", new MachineOptions());
            await server.Boot(async (platform, stop) =>
            {
                await using IFile file = await platform.Disk.OpenAsync("greeting", FileOpenMode.OpenOrCreate, stop);
                await file.WriteAsync(0, "hello"u8.ToArray(), stop);
            }).Exited;
            server.PowerLoss();
            await server.Boot(async (platform, stop) => Assert.True(await platform.Disk.ExistsAsync("greeting", stop))).Exited;
        }));
        Assert.Matches("server loses power.*greeting", string.Join(' ', SummaryOf(failure.Message)));
    }

    [Fact]
    public void A_message_has_the_violation_the_summary_and_the_command()
    {
        SimulationFailedException failure = Fail(() => SimulationTest.Run(new LockScenario(fencing: false), Time));
        Assert.InRange(SummaryOf(failure.Message).Length, 5, 15);
        string[] lines = failure.Message.Split('\n');
        Assert.Equal("error: SAFETY lock.lost-increment", lines[0]);
        Assert.StartsWith("  two clients ", lines[1], StringComparison.Ordinal);
        string command = Assert.Single(lines, static line => line.StartsWith("  reproduce ", StringComparison.Ordinal));
        Assert.Matches($"SIMGRAPH_SEED='?{failure.Seed}", command);
        Assert.Contains(nameof(A_message_has_the_violation_the_summary_and_the_command), command, StringComparison.Ordinal);
        Assert.True(File.Exists(Regex.Match(lines[^3], "^  page +(.*)").Groups[1].Value));
        Assert.Equal("To accept this finding: world.Accept(\"lock.lost-increment\");", lines[^1]);
    }

    [Fact]
    public void A_plan_is_shrunk_and_printed_and_its_recording_replays()
    {
        var options = new SimulationTestOptions { Jobs = 2, ShrinkTime = Time };
        SimulationFailedException failure = Fail(() => SimulationTest.Run(new Bakery.Scenario<int>(), Time, options));
        Assert.Contains("\nThe plan:\n  new global::Bakery.Plan(", failure.Message, StringComparison.Ordinal);
        Assert.Single(Regex.Matches(failure.Message, "\"rye\""));
        Assert.Matches($"\n  original .*SIMGRAPH_SEED='?{failure.Seed}", failure.Message);

        string recording = Regex.Match(failure.Message, @"\n  reproduce .*SIMGRAPH_REPLAY=['""]?(.*\.simgraph)").Groups[1].Value;
        var alone = new SeedTest(new Bakery.Scenario<int>(), options, new("Any_test"));
        Assert.Equal(failure.Violation, Fail(() => alone.RunRecording(recording, breakAtStep: null)).Violation);
    }

    [Fact]
    public void A_single_seed_runs_and_writes_all_its_events_to_a_file()
    {
        var scenario = new LockScenario(fencing: false);
        ulong seed = Fail(() => SimulationTest.Run(scenario, Time)).Seed!.Value;
        var alone = new SeedTest(scenario, new SimulationTestOptions(), new("Any_test"));
        SimulationFailedException failure = Fail(() => alone.Run(seed, breakAtStep: null));
        Assert.Equal(("lock.lost-increment", seed), (failure.Violation!.Name, failure.Seed));
        string path = Regex.Match(failure.Message, "\n  events +(.*)").Groups[1].Value;
        string violation = Assert.Single(File.ReadLines(path), static line => line.Contains(" VIOLATION ", StringComparison.Ordinal));
        Assert.Contains("lock.lost-increment", violation, StringComparison.Ordinal);
        Assert.Contains("<canvas ", File.ReadAllText(Path.ChangeExtension(path, ".html")), StringComparison.Ordinal);
    }

    [Fact]
    public void The_cause_of_a_failure_is_searched_on_request()
    {
        var alone = new SeedTest(new ErrandScenario(), new SimulationTestOptions(), new("Any_test")) { CauseTime = Time };
        string message = Fail(() => alone.Run(ErrandScenario.FailingSeed, breakAtStep: null)).Message;
        Assert.Contains(
            "\n  needed      Road.Holes at its default: nothing fails, nor with 16 other seeds\n", message, StringComparison.Ordinal);
        Assert.Contains("errand.luck of the world, its number 1: 1 below 3\n", message, StringComparison.Ordinal);
    }

    [Fact]
    public void Breaking_at_a_step_needs_a_debugger()
    {
        var alone = new SeedTest(new LockScenario(fencing: true), new SimulationTestOptions(), new("Any_test"));
        string message = Assert.Throws<InvalidOperationException>(() => alone.Run(seed: 1, breakAtStep: 5)).Message;
        Assert.Contains("no debugger is attached", message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_test_that_never_hits_a_required_probe_fails()
    {
        SimulationFailedException failure = Fail(() => SimulationTest.Run(new UnprovenScenario(), TimeSpan.FromSeconds(1)));
        Assert.Null(failure.Seed);
        Assert.Contains("never hit: never.hit", failure.Message, StringComparison.Ordinal);
        Assert.Matches("SIMGRAPH_TIME='?10m", failure.Message);
    }

    private static SimulationFailedException Fail(Action test) => Assert.Throws<SimulationFailedException>(test);

    private static string[] SummaryOf(string message) =>
        [.. message.Split('\n').Where(static line => Regex.IsMatch(line, @"^ *[0-9]+\.[0-9]{3} s  "))];
}
