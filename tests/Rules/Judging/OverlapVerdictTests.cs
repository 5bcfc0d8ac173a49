using SimGraph.Rules.Calls;
using SimGraph.Rules.Trials;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

public sealed class OverlapVerdictTests
{
    private const string One = "stock#1:count=5>4", Two = "stock#1:count=5>3";
    private const string Shipped = "orders#1:status=open>shipped", Cancelled = "orders#1:status=open>cancelled";

    [Theory]
    [InlineData("sound", $"200 {One}", $"200 {Two}", $"200/200 {Two}")]
    [InlineData("sound", $"200 {One}", $"200 {Two}", $"409/200 {One}")]
    [InlineData("sound", $"200 {One}", $"200 {Two}", "409/409")]
    [InlineData("lost-update", $"200 {One}", $"200 {Two}", $"200/200 {One}")]
    [InlineData("double-update", $"200 {One}", $"409 {One}", $"200/200 {Two}")]
    [InlineData("write-skew? toggle", "200 +follows", "200", "200/200 +follows")]
    [InlineData("write-skew", "200 +follows", "200", "200/200 +follows +follows")]
    [InlineData("write-skew? toggle", "200 -follows#1", "200 -follows#1 +follows", "200/200 -follows#1")]
    [InlineData("write-skew", "200 -jobs#1", "200 -jobs#1 -jobs#2", "200/200 -jobs#1")]
    [InlineData("hang", $"200 {One}", $"200 {Two}", $"200/0 {One}")]
    [InlineData("duplicate-row", "201 +contracts", "409 +contracts", "201/201 +contracts +contracts")]
    [InlineData("duplicate-row", $"201 {One} +tickets", $"409 {One} +tickets", $"201/201 {One} +tickets +tickets")]
    [InlineData("unhandled-conflict? tolerated-answer", "201 +users", "409 +users", "500/201 +users")]
    [InlineData("unhandled-conflict? tolerated-answer", $"200 {Shipped}", $"409 {Shipped}", $"200/200 {Shipped}")]
    [InlineData("unhandled-conflict? tolerated-answer", $"200 {Shipped}", $"404 {Shipped}", $"200/200 {Shipped}")]
    [InlineData("unhandled-conflict? tolerated-answer", "200 +pages", "200 +pages", "404/200 +pages")]
    [InlineData("sound", "204 -users#1", "404 -users#1", "204/204 -users#1")]
    [InlineData("duplicate-row? log-table", $"200 {One} +attempts", $"200 {Two} +attempts +attempts", $"409/200 {One} +attempts +attempts")]
    public void Two_copies_equal_a_sequence(string verdict, string once, string twice, string overlap) =>
        Assert.Equal(verdict, new JudgedRequest(once) { Twice = twice }.VerdictOf(Overlap(overlap)));

    [Theory]
    [InlineData("sound", "40001")]
    [InlineData("unhandled-conflict? tolerated-answer", "40P01")]
    public void A_serializable_transaction_may_be_refused(string verdict, string code)
    {
        ObservedCall commit = Call("COMMIT") with { IsError = true, IsSerializationFailure = code == "40001" };
        var request = new JudgedRequest($"200 {One}") { Twice = $"200 {Two}" };

        Assert.Equal(verdict, request.VerdictOf(At(Overlap($"500/200 {One}"), commit)));
    }

    [Theory]
    [InlineData("sound", $"200/409 {Shipped}")]
    [InlineData("sound", $"409/200 {Cancelled} /refunds")]
    [InlineData("write-skew", $"200/200 {Shipped}")]
    [InlineData("write-skew", $"200/409 {Shipped} /refunds")]
    public void Of_two_requests_that_exclude_each_other_one_succeeds(string verdict, string overlap)
    {
        JudgedRequest request = Pair($"200 {Shipped}", $"409 {Shipped}", $"200 {Cancelled} /refunds", $"409 {Cancelled} /refunds");

        Assert.Equal(verdict, request.VerdictOf(Trial(overlap, kind: new OverlapTrial(), partner: 0)));
    }

    [Theory]
    [InlineData(null, "200/200 stock#1:count=5>14 +lots:code=d")]
    [InlineData(null, "409/200 stock#1:count=5>15 +lots:code=d")]
    [InlineData("overlap POST /cancel and POST /checkout", $"200/200 {One} +lots:code=d")]
    [InlineData("overlap POST /cancel and POST /checkout", $"409/200 {One}")]
    public void A_partner_must_not_lose_its_update(string? cause, string overlap)
    {
        const string Both = "200 stock#1:count=5>14";
        JudgedRequest request = Pair($"200 {One}", $"{Both} +lots:code=a", "200 stock#1:count=5>15 +lots:code=b", $"{Both} +lots:code=b");
        TrialResult again = Trial($"200 {One}", $"{Both} +lots:code=c", Reference.Sequence, partner: 0);
        request = request with { Orders = [.. request.Orders, again] };

        Assert.Equal(cause, request.Judge.Judge(Trial(overlap, kind: new OverlapTrial(), partner: 0))?.Cause);
    }

    [Fact]
    public void A_conflict_is_that_of_the_request_that_fails()
    {
        JudgedRequest request = Pair($"200 {Shipped}", $"409 {Shipped}", $"200 {Cancelled}", $"409 {Cancelled}");

        Assert.Equal(
            "POST /cancel has an unhandled conflict if it overlaps with POST /checkout",
            request.Judge.Judge(Trial($"200/500 {Shipped}", kind: new OverlapTrial(), partner: 0))?.Title);
    }

    [Fact]
    public void The_common_changes_are_listed_if_an_execution_has_no_others()
    {
        var request = new JudgedRequest($"200 {One} +prizes") { Twice = $"200 {Two} +prizes" };

        Assert.Matches(
            "Committed: only the common changes.\nIn sequence: .*new prizes.*\nCommon to all: stock 1 count 5 → 3",
            request.Judge.Judge(Overlap($"200/200 {Two}"))!.Explanation);
    }

    private static JudgedRequest Pair(string own, string thenPartner, string partner, string thenOwn) => new(own)
    {
        Orders = [Trial(own, thenPartner, Reference.Sequence, partner: 0), Trial(partner, thenOwn, Reference.PartnerFirst, partner: 0)],
    };
}
