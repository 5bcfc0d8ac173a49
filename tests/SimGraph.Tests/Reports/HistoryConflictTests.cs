using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Reports;

public sealed class HistoryConflictTests
{
    [Fact]
    public void A_stale_read_conflicts_with_the_write_before_it_in_virtual_time()
    {
        List<TraceRecord> events = [];
        RunResult result = Worlds.Run(1, StaleReadAsync, options => options with { TraceListener = events.Add });
        var run = new RecordedRun("run", events, result.Violation);

        Assert.Equal(
            [("client 0", 1, 2, false), ("client 1", 2, 3, true)],
            run.Conflict!.Operations.Select(static one => (one.Client, one.Begin.Seconds, one.End!.Value.Seconds, one.IsImpossible)));
        Assert.All(run.Conflict.Operations, one => Assert.Equal(one.End, events[(int)one.EndEvent - 1].At));
        Assert.Contains($"client 1: {run.Conflict.Operations[1].Text}", run.Conflict.Explanation, StringComparison.Ordinal);
        Assert.StartsWith("IMPOSSIBLE client 1: get", run.Story.Lines[^1].Text, StringComparison.Ordinal);
        Assert.Contains(run.Story.Lines, static line => line.Text.StartsWith("client 0: put", StringComparison.Ordinal));
        Assert.Equal(Worlds.Run(1, StaleReadAsync).Hash, result.Hash);
    }

    [Fact]
    public void The_conflict_of_a_queue_blames_its_last_answer()
    {
        string[] lines =
        [
            """{"process":0,"type":"invoke","f":"enqueue","value":1}""", """{"process":0,"type":"ok","f":"enqueue"}""",
            """{"process":1,"type":"invoke","f":"dequeue"}""", """{"process":1,"type":"ok","f":"dequeue","value":null}""",
        ];

        ConflictCore core = WorkloadModels.Find("queue").Judge("test", lines, new()).Explain(new(), isDrawn: false).Core!;

        Assert.Equal(["enqueue 1", "dequeue: empty"], core.Operations.Select(static one => one.Action));
        Assert.Equal(3, core.ImpossibleAt);
    }

    private static async Task StaleReadAsync(World world, IPlatform harness)
    {
        var history = new KeyValueHistory(world);
        await history.PutAsync("writer", "other", "x", CallAsync);
        await history.PutAsync("writer", "key", "new", CallAsync);
        await history.GetAsync("reader", "key", CallAsync);
        history.Check();

        async Task<string> CallAsync()
        {
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            world.Trace.Emit(TraceKind.Client, null);
            return string.Empty;
        }
    }
}
