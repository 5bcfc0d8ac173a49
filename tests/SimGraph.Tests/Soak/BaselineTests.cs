using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Results;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class BaselineTests
{
    private static readonly Finding Overlap = new(new Violation(ViolationClass.Safety, "overlap POST /a", "lost"), FindingRank.Error)
    {
        Suite = "Shop",
        Rule = "lost-update",
        Signatures = ["Request overlap POST /a", "Request former #1"],
        Routes = ["POST /a"],
    };

    [Theory]
    [InlineData("route POST /a # why", true)]
    [InlineData("  route post  /a\t# why", true)]
    [InlineData("rule lost-update", true)]
    [InlineData("rule lost-update Post /a", true)]
    [InlineData("Shop\t-\terror\tRequest overlap POST /a\t# why", true)]
    [InlineData("Shop\t-\terror\tRequest former #1 # why", true)]
    [InlineData("Shop\t-\terror\tRequest former #2", false)]
    [InlineData("Shop\t-\terror\tRequest overlap POST /a and POST /b", false)]
    [InlineData("route POST /ab", false)]
    [InlineData("rule partial-write POST /a", false)]
    [InlineData("rule lost-update POST /b", false)]
    public void A_line_either_accepts_the_finding_or_is_reported(string line, bool accepts)
    {
        Baseline baseline = Parse(line);

        Assert.Equal(accepts, baseline.Accepts(Overlap));
        Assert.Equal(
            accepts ? [] : [$"known.txt: this line matched nothing: {line}"], baseline.DescribeUnused(baseline.Unused([Overlap], [])));
        Assert.EndsWith($"\n{line.Trim()}\n", baseline.ToText(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_finding_of_two_routes_needs_both()
    {
        Finding shared = Overlap with { Routes = ["POST /a", "POST /b"] };
        Assert.False(Parse("route POST /a").Accepts(shared));
        Assert.True(Parse("route POST /a\nrule lost-update POST /b").Accepts(shared));
    }

    [Fact]
    public void A_finding_of_two_rules_needs_both()
    {
        Finding shared = Overlap with { OtherRules = ["duplicate-row"] };
        Baseline both = Parse("rule lost-update\nrule duplicate-row POST /a");

        Assert.False(Parse("rule lost-update").Accepts(shared));
        Assert.True(both.Accepts(shared));
        Assert.Empty(both.Unused([shared], []));
    }

    [Fact]
    public void A_table_that_the_sweep_has_not_met_is_reported() =>
        Assert.Equal("lgos", Assert.Single(Parse("table logs # why\ntable lgos").Unused([], ["logs"])).Table);

    private static Baseline Parse(string lines) => Baseline.Parse($"# SimGraph baseline 1\n{lines}\n", "known.txt");
}
