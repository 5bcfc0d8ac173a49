using SimGraph.Soak.Tools.CodeCoverage;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class KnownGapsTests
{
    [Fact]
    public void A_method_counts_only_if_none_of_its_blocks_is_reached_and_it_is_not_listed()
    {
        CodeBlock[] blocks =
        [
            new("A/B.cs", "Partly", 1) { IsReached = true }, new("A/B.cs", "Partly", 2),
            new("A/B.cs", "Listed", 3), new("A/B.cs", "New", 4),
        ];
        var gaps = new KnownGaps(["# A reason.", "A/* Listed Partly"]);
        Assert.Equal(["A/B.cs:New"], gaps.Unlisted(blocks));
        Assert.Equal(["A/*:Partly"], gaps.Unused(blocks));
    }

    [Theory]
    [InlineData("# A reason.\n\nA/B.cs Method", "line 3")]
    [InlineData("# A reason.\nA/B.cs", "line 2")]
    public void An_entry_without_a_reason_or_a_method_is_refused(string text, string place) =>
        Assert.Contains(place, Assert.Throws<UsageException>(() => new KnownGaps(text.Split('\n'))).Message);
}
