using SimGraph.Hosting.Suites.Guest.Faults;
using SimGraph.Rules.Calls;
using Xunit;

namespace SimGraph.Tests.Hosting.Requests;

public sealed class CallPatternTests
{
    private static readonly ObservedCall Update = new("UPDATE", "UPDATE");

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
        ObservedCall debit = Update with { Stack = [new("Bank.Move", "Bank.cs", 21)] };
        ObservedCall credit = Update with { Stack = [new("Bank.Move", "Bank.cs", 22)] };

        Assert.False(DirectRequests.MayBeLoop([debit, credit]));
        Assert.True(DirectRequests.MayBeLoop([debit, credit, debit with { Stack = [.. debit.Stack] }, credit]));
        Assert.True(DirectRequests.MayBeLoop([debit, debit, credit, credit]));
    }
}
