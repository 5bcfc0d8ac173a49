using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class StatesCommandTests
{
    [Fact]
    public void A_search_that_ends_at_its_limit_does_not_pass() => Assert.Equal(7, CommandRun.Of([], "states", "--limit", "50").ExitCode);

    [Theory]
    [InlineData("--changes 1 --reads 1", 1)]
    [InlineData("--learners 1", 1)]
    [InlineData("--changes 2 --limit 50", 7)]
    [InlineData("--changes 1 --nodes 1 --learners 1", 0)]
    public void A_search_of_rounds_has_the_exit_codes_of_the_command(string arguments, int exitCode) =>
        Assert.Equal(exitCode, CommandRun.Of([], ["states", .. arguments.Split(' ')]).ExitCode);
}
