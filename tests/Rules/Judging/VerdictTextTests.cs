using SimGraph.Rules.Trials;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

public sealed class VerdictTextTests
{
    [Theory]
    [InlineData("200 stock#1:count=50>48", "200 stock#1:count=50>46", "200/200 stock#1:count=50>48",
        "stock 1 count 50 → 48; in sequence 46")]
    [InlineData("200 +cart:food=milk", "409 +cart:food=milk", "200/200 +cart:food=milk +cart:food=milk",
        "2 new rows in cart; in sequence 1")]
    [InlineData("200 +r:day=1,room=a +r:day=2,room=a", "200 +r:day=1,room=a +r:day=2,room=a +r:day=1,room=b +r:day=2,room=b",
        "200/200 +r:day=1,room=a +r:day=2,room=a +r:day=1,room=a +r:day=2,room=a",
        "4 new rows in r (room = a); in sequence 2, and 2 with other values")]
    public void An_overlap_opens_with_its_values(string once, string twice, string both, string values) =>
        Assert.Equal(values, new JudgedRequest(once) { Twice = twice }.Judge.Judge(Overlap(both))!.Values);

    [Theory]
    [InlineData("500 stock#1:count=50>49", "stock 1 count 50 → 49, but 0 new rows in orders; without the fault 1")]
    [InlineData("500 +orders:sum=30", "1 new row in orders, but stock 1 count unchanged; without the fault 50 → 49")]
    [InlineData("200 stock#1:count=50>48 +orders:sum=30", "stock 1 count 50 → 48; without the fault 49")]
    public void A_failed_call_opens_with_its_values(string outcome, string values) =>
        Assert.Equal(values, new JudgedRequest("200 stock#1:count=50>49 +orders:sum=30").Judge.Judge(Trial(outcome))!.Values);

    [Fact]
    public void The_table_describes_a_duplicate_row_once()
    {
        var request = new JudgedRequest("200 +cart:food=milk") { Twice = "409 +cart:food=milk" };

        var row = Assert.Single(request.Judge.Judge(Overlap("200/200 +cart:food=milk +cart:food=milk"))!.Rows!.Rows);

        Assert.Equal(("new cart (food = milk)", "2 times", "1 time"), (row.Name, row.Actual, row.Expected));
    }

    [Fact]
    public void Only_the_exception_after_a_failed_call_has_an_original_error()
    {
        var request = new JudgedRequest("200 -cart#1") { Twice = "404 -cart#1" };
        (string Values, string Repair) Judge(TrialResult trial)
        {
            trial = trial with { First = trial.First with { Errors = [new([], "Load", "is null\n  at Load") { IsUnrelated = true }] } };
            return request.Judge.Judge(trial) is { } verdict ? (verdict.Values, verdict.Repair) : default;
        }

        Assert.Equal(("is null", "Let the original error propagate, or handle the missing result."), Judge(Trial("500")));
        Assert.StartsWith("The other request changes a row", Judge(Overlap("500/200 -cart#1")).Repair, StringComparison.Ordinal);
    }
}
