using SimGraph.Hosting.Guest.Tests.Requests;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Hosting.Requests;

public sealed class TrialListTests
{
    private static readonly ObservedCall Update = new("UPDATE", "UPDATE")
    {
        Owner = CallOwners.Request,
        Faults = [MachineFaultKind.AnswerLost, MachineFaultKind.Hold],
    };

    [Fact]
    public void Each_call_gets_only_its_possible_faults_and_overlaps_with_each_partner()
    {
        ObservedCall poll = Update with { Name = "SELECT", Owner = CallOwners.Background };
        var reference = new RequestOutcome(200) { Calls = [poll, Update, poll], Effects = [new("POST /charges", "")] };

        Assert.Equal(
            [
                new(TrialKind.Overlap) { Call = "UPDATE" }, new(TrialKind.Overlap) { Call = "UPDATE", Partner = 2 },
                new(MachineFaultKind.AnswerLost) { Call = "UPDATE" }, new(TrialKind.Cancellation) { Call = "UPDATE" },
                new(TrialKind.Delay) { Call = "UPDATE" },
                new RequestTrial(MachineFaultKind.AnswerLost) { Call = "SELECT", IsBackground = true },
            ],
            TrialList.OfRequest(reference, partners: [2]));
    }

    [Fact, Slow]
    public void A_request_without_an_effect_is_not_overlapped() => Assert.Equal(
        [TrialKind.Failure, TrialKind.Cancellation, TrialKind.Delay],
        TrialList.OfRequest(new(200) { Calls = [Update] }, []).Select(static trial => trial.Kind));

    [Fact]
    public void Only_the_first_rounds_of_a_loop_are_tried() => Assert.Equal(
        [0, 1, 2],
        TrialList.Failures(new(200) { Calls = [.. Enumerable.Repeat(Update, 50)] }, CallOwners.Request).Select(static t => t.Occurrence));

    [Fact]
    public void A_fast_poll_does_not_hide_a_slow_one()
    {
        IEnumerable<ObservedCall> calls = Enumerable.Range(1, 60)
            .Select(static second => Update with { Name = second % 20 == 5 ? "outbox" : "queue", At = TimeSpan.FromSeconds(second) });

        Assert.Equal(TimeSpan.FromSeconds(20), BackgroundWork.LongestPeriod(calls, TimeSpan.Zero));
    }

    [Fact]
    public void Equal_statements_from_different_lines_are_no_loop()
    {
        ObservedCall debit = Update with { Stack = "Bank.cs:21" }, credit = Update with { Stack = "Bank.cs:22" };

        Assert.False(DirectRequests.MayBeLoop([debit, credit]));
        Assert.True(DirectRequests.MayBeLoop([debit, credit, debit, credit]));
        Assert.True(DirectRequests.MayBeLoop([debit, debit, credit, credit]));
    }
}
