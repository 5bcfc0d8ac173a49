using SimGraph.Properties.Storage;
using SimGraph.Properties.Storage.Graph;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Storage.CrashExploration;

public sealed class StorageMessageTests
{
    [Fact]
    public void A_storage_report_shows_the_operations_of_the_plan_without_its_options()
    {
        var violation = new Violation(ViolationClass.Safety, "wal.other", "broken", 1, TimeSpan.Zero);
        violation = new StorageMessage("after power loss", new ToyWorkload(default, puts: 3)).Complete(violation);
        Assert.Equal(
            ["broken", "after power loss", "The workload: put 3 numbers"],
            ViolationLines.Of(new RecordedRun("run", [], violation)));
        Assert.Contains("toy with", violation.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_story_of_a_crash_has_the_writes_that_were_not_acknowledged()
    {
        GraphExpectation expectation = GraphExpectation.Nothing(CommandLimits.Default) with
        {
            Commands = [.. Enumerable.Range(1, 3).Select(static id => new GraphCommand(new DeleteNode(new ElementId((ulong)id))))],
            Certain = 1,
        };
        var point = new CrashPoint(1, DiskSnapshot.Empty, expectation);
        Survivor survivor = new SurvivalPatterns(point.Disk, subsetsMax: 0, chosenMax: 1, seed: 1).All().First();
        List<TraceRecord> events = [];
        var trace = new SeriesTrace(events.Add, [new DiskOrigin(point, survivor)]);

        trace.Begin(0, TimeSpan.Zero)(new TraceRecord(1, 0, TimeSpan.Zero, 1, "storage", null, TraceKind.Boot, 1, 0, null));
        trace.Reach(point, "storage");

        Assert.Equal(
            "storage begun, but not acknowledged: delete #2 | delete #3", new RecordedRun("run", events, null).Story.Lines[0].Text);
    }

    [Fact]
    public void The_commands_that_check_a_recovered_graph_are_in_the_trace()
    {
        var workload = new GraphWorkload(new GraphPlan(new LsmOptions(), 1 << 20, []));
        List<TraceRecord> events = [];

        new WorldSeries(new ScenarioRequest { Seed = 1, TraceListener = events.Add }, 1, chancePoints: false, static _ => true).Run(
            new WorldSetting(DiskSnapshot.Empty, (platform, stop) => workload.CheckAsync(platform, workload.CaptureExpectation(), stop)),
            () => new("in a check", workload));

        Assert.Contains(events, static one => one.Text?.StartsWith("acknowledged as durable: ", StringComparison.Ordinal) == true);
    }
}
