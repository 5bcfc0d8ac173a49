using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Coyote.Tests.Zoom.Inbox;
using SimGraph.Coyote.Tests.Zoom.Log;
using SimGraph.Simulation.Suites.Zoom;
using Xunit;

namespace SimGraph.Coyote.Tests.Zoom;

/// <summary>
/// Replays, on many schedules, the calls that components received in simulation runs. `simgraph zoom` runs the first test with its own
/// file.
/// </summary>
public sealed class ZoomTests
{
    private const int DoubleSchedules = 400;

    [Fact, Slow]
    public void The_calls_of_a_file_are_answered_as_promised()
    {
        ZoomRequest request = ZoomRequest.Read();
        int schedules = 0;
        foreach (ZoomFile file in request.Files)
        {
            ZoomLife[] lives = [.. ZoomLife.Of(file)];
            foreach (ZoomLife life in lives)
            {
                CoyoteOutcome outcome = CoyoteRunner.Search(
                    life.Name, Math.Max(1, request.Schedules / lives.Length), life.Scenario, life.Limits, file.ToText().TrimEnd('\n'));
                schedules += outcome.Schedules;
                if (request.VerdictFile is { } verdict)
                {
                    File.WriteAllText(verdict, new ZoomVerdict(schedules, outcome.TraceFile, outcome.Bug).ToText());
                }

                CoyoteRunner.Check(life.Name, outcome);
            }
        }
    }

    [Theory]
    [InlineData(LogDefect.ForgetsWhileItStops, "but its acknowledgements imply")]
    [InlineData(LogDefect.StopDoesNotWait, "a file is open though a stop returned")]
    [InlineData(LogDefect.HangsAfterStop, "Deadlock")]
    [InlineData(LogDefect.KeepsWhatItRefused, "but its acknowledgements imply")]
    internal void A_log_that_breaks_a_promise_is_found(LogDefect defect, string failure)
    {
        ZoomLife life = ZoomLife.Of(ZoomRequest.Sample("wal")).First();
        CoyoteOutcome found = CoyoteRunner.Search(
            $"planted {defect}", DoubleSchedules,
            new LogZoom(life, async (machine, scope, options) => new WrongLog(await RealLog.OpenAsync(machine, scope, options), defect))
                .RunAsync, life.Limits);
        Assert.Contains(failure, found.Bug, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(InboxDefect.WakeIsTakenWithItsEvent, "wakes and ticks came before the inbox was closed")]
    [InlineData(InboxDefect.LosesWhatWaitsForRoom, "was accepted, and received 0 times")]
    [InlineData(InboxDefect.AcceptsWhenClosed, "was accepted, and received 0 times")]
    internal void An_inbox_that_breaks_a_promise_is_found(InboxDefect defect, string failure)
    {
        ZoomLife life = ZoomLife.Of(ZoomRequest.Sample("inbox")).First();
        CoyoteOutcome found = CoyoteRunner.Search(
            $"planted {defect}", DoubleSchedules, new InboxZoom(life, capacity => new WrongInbox(capacity, defect)).RunAsync, life.Limits);
        Assert.Contains(failure, found.Bug, StringComparison.Ordinal);
    }
}
