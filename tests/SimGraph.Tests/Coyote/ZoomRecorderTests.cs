using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Inputs;
using SimGraph.Simulation.Suites.Zoom;
using SimGraph.Soak.Tools.Coyote;
using Xunit;

namespace SimGraph.Tests.Coyote;

/// <summary>The recorder keeps the calls to one component within a window of steps, and the order in which they completed.</summary>
public sealed class ZoomRecorderTests
{
    private readonly TaskCompletionSource _answer = new();

    [Fact]
    public void Only_calls_to_the_component_in_the_window_are_kept_and_other_components_are_listed()
    {
        var recorder = new ZoomRecorder("m", "wal", from: 10, until: 20, callsMax: 100);
        recorder.Record(Input(1, ZoomCall.Open));
        recorder.Record(Input(9, "early"));
        recorder.Record(Input(10, "first"));
        recorder.Record(Input(12, "first") with { Machine = "other" });
        recorder.Record(Input(12, "first") with { Component = "inbox" });
        recorder.Record(Input(19, "last"));
        recorder.Record(Input(20, "late"));
        Assert.Equal([ZoomCall.Open, "first", "last"], recorder.Calls().Select(static call => call.Call));
        Assert.Equal(["m", "other"], recorder.SeenComponents.Keys);
        Assert.Equal(["inbox", "wal"], recorder.SeenComponents["m"]);
    }

    [Fact, Slow]
    public void Over_the_limit_the_newest_calls_are_kept_and_boots_without_calls_are_dropped()
    {
        var recorder = new ZoomRecorder("m", "wal", from: 0, until: long.MaxValue, callsMax: 2);
        recorder.Record(Input(1, ZoomCall.Open));
        recorder.Record(Input(2, "a"));
        recorder.Record(Input(3, ZoomCall.Open) with { Life = 2 });
        recorder.Record(Input(4, "b") with { Life = 2 });
        recorder.Record(Input(5, "c") with { Life = 2 });
        Assert.Equal(
            [(3, 2, ZoomCall.Open), (4, 2, "b"), (5, 2, "c")],
            recorder.Calls().Select(static call => (call.Number, call.Life, call.Call)));
        Assert.Equal(1, recorder.LeftOut);
    }

    [Fact]
    public void A_boot_before_the_window_opens_at_the_last_position_of_the_component()
    {
        var recorder = new ZoomRecorder("m", "wal", from: 10, until: 20, callsMax: 1);
        recorder.Record(Input(1, ZoomCall.Open, 0));
        recorder.Record(Input(5, "a", 1));
        recorder.Record(Input(11, "left out", 2));
        recorder.Record(Input(12, "b", 3));
        recorder.Record(Input(30, "late", 4));
        IReadOnlyList<ZoomCall> calls = recorder.Calls();
        Assert.Equal([ZoomCall.Open, "b"], calls.Select(static call => call.Call));
        Assert.Equal([2], calls[0].ValuesOf(ZoomCall.Position));
        Assert.Equal([3], calls[1].ValuesOf(ZoomCall.Position));
    }

    [Fact]
    public void A_call_records_the_first_call_that_began_after_it_ended()
    {
        var cancelled = new CancellationToken(canceled: true);
        var recorder = new ZoomRecorder("m", "wal", from: 0, until: long.MaxValue, callsMax: 100);
        recorder.Record(Input(1, ZoomCall.Open));
        recorder.Record(Input(1, "slow") with { Answer = _answer.Task });
        recorder.Record(Input(1, "refused") with { Answer = Task.FromException(new InvalidOperationException()) });
        recorder.Record(Input(2, "cancelled") with { Answer = Task.FromCanceled(cancelled) });
        _answer.SetResult();
        recorder.Record(Input(3, "never") with { Answer = new TaskCompletionSource().Task });
        recorder.Record(Input(4, "at once"));
        recorder.Record(Input(5, "last") with { Answer = Task.CompletedTask });
        Assert.Equal(
            [
                (ZoomCall.Open, ZoomOutcome.Done, null), ("slow", ZoomOutcome.Done, 5), ("refused", ZoomOutcome.Failed, 4),
                ("cancelled", ZoomOutcome.Cancelled, 5),
                ("never", ZoomOutcome.Pending, null), ("at once", ZoomOutcome.Done, null), ("last", ZoomOutcome.Done, (int?)null),
            ],
            recorder.Calls().Select(static call => (call.Call, call.Outcome, call.Ended)));
    }

    private static RecordedInput Input(long step, string call, long? position = null) => new()
    {
        Machine = "m",
        Component = "wal",
        Name = "wal",
        Life = 1,
        Caller = "main#1",
        Step = step,
        At = TimeSpan.Zero,
        Call = call,
        Arguments = position is { } index ? [new InputArgument(ZoomCall.Position, [index])] : [],
    };
}
