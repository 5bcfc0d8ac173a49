using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using Xunit;

namespace SimGraph.Tests.Rules.Generation;

public sealed class GeneratedCoverageTests
{
    private static RouteCoverage Tried => new(Route.Parse("PUT /status")) { IsReached = true, Trials = 3, FinishedPass = Pass.First };

    [Fact]
    public void The_trials_of_a_request_that_does_not_reach_its_route_finish_no_pass()
    {
        RouteCoverage idle = Tried.AsUnreached(), withoutCalls = (Tried with { Gaps = [RequestGaps.NoCalls] }).AsUnreached();

        Assert.Equal([RequestGaps.NoEffect], idle.Gaps);
        Assert.Equal([RequestGaps.NoCalls], withoutCalls.Gaps);
        Assert.True(idle.HasGivenUp && withoutCalls.HasGivenUp);
        Assert.Equal(RouteState.NotReached, (Tried with { Gaps = [RequestGaps.NoSuccess] }).AsUnreached().State);
    }

    [Fact]
    public void A_project_without_tests_is_not_told_to_select_fewer_tests()
    {
        Assert.All([CheckLimits.Partners.Gap, CheckLimits.CachePartners.Gap], static gap =>
        {
            Assert.Equal(gap.Reason, CheckLimits.WithoutTests(gap).Reason);
            Assert.DoesNotContain("tests", CheckLimits.WithoutTests(gap).Remedy, StringComparison.Ordinal);
        });
        Assert.Equal(RequestGaps.NoEffect, CheckLimits.WithoutTests(RequestGaps.NoEffect));
    }
}
