using SimGraph.Rules.Generation;
using SimGraph.Rules.Routes;
using Xunit;

namespace SimGraph.Tests.Rules.Generation;

public sealed class WriterReachTests
{
    private static GeneratedRequests Search => new()
    {
        Reached = Routes("GET /a,GET /b,POST /a,POST /login"),
        InPackages = Routes("POST /login,POST /reset"),
        Files = [Refused("POST /b", "rare"), Refused("PUT /c", "common"), Refused("DELETE /d", "common")],
    };

    [Theory]
    [InlineData("GET /a,GET /c,GET /d", false)]
    [InlineData("POST /a,POST /b", false)]
    [InlineData("POST /a,POST /b,POST /reset", false)]
    [InlineData("GET /a,GET /b,POST /b", true)]
    [InlineData("POST /login,POST /b", true)]
    [InlineData("POST /reset", true)]
    public void Half_of_the_selected_own_writers_must_be_reached(string selected, bool isInconclusive) =>
        Assert.Equal(isInconclusive, new WriterReach(Search, Routes(selected)).Shortcoming is not null);

    [Fact]
    public void The_commonest_cause_is_named() => Assert.EndsWith(
        "out of 4. The commonest cause, in 2 of them, such as PUT /c: common",
        new WriterReach(Search, Routes("POST /a,POST /b,PUT /c,DELETE /d")).Shortcoming,
        StringComparison.Ordinal);

    [Fact]
    public void A_route_that_is_reached_counts_only_after_its_first_pass() => Assert.StartsWith(
        "only 0 of the routes that write have had their first pass, out of 2.",
        new WriterReach(Search, Routes("POST /a,POST /b")).ShortcomingOfTrials(static _ => false),
        StringComparison.Ordinal);

    private static Route[] Routes(string list) => Array.ConvertAll(list.Split(','), Route.Parse);

    private static GeneratedFile Refused(string route, string cause) =>
        new(route, Route.Parse(route), string.Empty) { Refusal = "got 400", Cause = cause };
}
