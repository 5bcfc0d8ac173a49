using SimGraph.Rules.Coverage;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Rules.Search;

public sealed class TrialLogTests
{
    [Theory]
    [InlineData(409, "depends on state outside the rows")]
    [InlineData(200, "orders.paid is not compared")]
    public void What_does_not_repeat_leaves_a_gap(int secondStatus, string reason)
    {
        var paid = new RowChange("orders", "1") { Kind = RowChangeKind.Updated, Columns = [new("paid", "f", "t")] };
        TrialResult first = new(new(Reference.Once), new RequestOutcome(200) { Rows = [paid] });
        TrialResult second = new(new(Reference.Sequence), new RequestOutcome(secondStatus));
        var log = new TrialLog(Route.Parse("POST /pay")) { FinishedPass = Pass.Last };

        log.AddOmissions(new RequestJudge(new RequestPlan { References = [first, second] }).Expected, idle: []);

        Assert.Contains(reason, Assert.Single(log.Coverage.Gaps).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_message_that_reaches_no_queue_leaves_a_gap()
    {
        var outcome = new RequestOutcome(200) { Calls = [new("publish shop/paid", string.Empty) { IsReturned = true }] };
        var plan = new RequestPlan { References = [new(new(Reference.Once), outcome), new(new(Reference.Sequence), outcome)] };
        var log = new TrialLog(Route.Parse("POST /pay")) { FinishedPass = Pass.Last };

        log.AddOmissions(new RequestJudge(plan).Expected, idle: []);

        Assert.Contains("'publish shop/paid' reaches no queue", Assert.Single(log.Coverage.Gaps).Reason, StringComparison.Ordinal);
    }
}
