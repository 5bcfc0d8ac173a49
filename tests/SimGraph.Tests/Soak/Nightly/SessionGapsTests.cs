using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Nightly.State;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class SessionGapsTests
{
    private const string TooShort = "Passed, but the session was too short to explore everything";

    [Theory]
    [InlineData(30, 1, "Passed", "^$")]
    [InlineData(1, 0, "Passed, but with only 1 run, which proves little", "Fewer than 30 runs")]
    [InlineData(0, 100, TooShort, "^Not run: cluster[.]")]
    [InlineData(29, 100, TooShort, @"^Fewer than 30 runs: cluster \(29\)")]
    [InlineData(100, 0, TooShort, "^Not run: 1 of 1 test of stops[.]")]
    public void A_pass_says_what_the_session_has_left_out(long ofScenario, long ofTest, string verdict, string details)
    {
        ScenarioTotals[] totals = [new("cluster", "swarm", ofScenario, default, default), new("stops", "Log", ofTest, default, default)];
        var gaps = new SessionGaps(totals, ["cluster"], [("stops", "Log")]);
        Assert.Equal(verdict, gaps.Verdict);
        Assert.Matches(details, string.Join(' ', gaps.Sentences()));
    }
}
