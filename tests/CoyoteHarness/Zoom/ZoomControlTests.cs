using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Coyote.Tests.Zoom.Inbox;
using SimGraph.Coyote.Tests.Zoom.Log;
using Xunit;

namespace SimGraph.Coyote.Tests.Zoom;

/// <summary>The checks of a zoom find a component that breaks a promise.</summary>
public sealed class ZoomControlTests
{
    private const int DoubleSchedules = 400;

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
