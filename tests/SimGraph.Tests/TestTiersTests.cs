using SimGraph.Tests.Tiers;
using Xunit;

namespace SimGraph.Tests;

public sealed class TestTiersTests
{
    private const string DotnetTest = "--server dotnettestcli";

    [Theory]
    [InlineData(null, DotnetTest, true, false)]
    [InlineData("", DotnetTest, true, false)]
    [InlineData("slow", DotnetTest, false, true)]
    [InlineData("all", DotnetTest, true, true)]
    [InlineData(null, $"--filter-class *.KillTests {DotnetTest}", true, true)]
    [InlineData(null, "-noColor", true, true)]
    [InlineData("slow", "-noColor", true, true)]
    public void Only_dotnet_test_leaves_out_a_tier(string? setting, string arguments, bool quick, bool slow) =>
        Assert.Equal(new TestTiers(quick, slow), TestTiers.Select(setting, arguments.Split(' ')));

    [Fact]
    public void A_misspelled_setting_is_refused() => Assert.StartsWith(
        "SIMGRAPH_TESTS is 'al'", Assert.Throws<ArgumentException>(() => TestTiers.Select("al", DotnetTest.Split(' '))).Message);
}
