using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class StatesCommandTests
{
    [Fact]
    public void A_search_that_ends_at_its_limit_does_not_pass() => Assert.Equal(7, CommandRun.Of([], "states", "--limit", "50").ExitCode);

    [Fact]
    public void A_closure_search_says_what_it_has_covered_and_what_not()
    {
        var plain = CommandRun.Of([], "states", "--terms", "1", "--entries", "1");
        Assert.Equal(0, plain.ExitCode);
        Assert.StartsWith("consensus, 3 nodes: every execution with at most 1 term and 1 entry is safe.\n", plain.Out);
        Assert.Contains("Not covered: reads (add --reads 2), snapshots (add --snapshots),", plain.Out);
        Assert.Matches("(?s)several inputs for one Ready.*Not covered.*damaged logs", plain.Out);

        var wide = CommandRun.Of([], "states", "--terms", "1", "--entries", "1", "--reads", "1", "--snapshots", "--single-inputs");
        Assert.Contains("timeouts and crashes; two reads of each leader; snapshots.", wide.Out);
        Assert.Matches("(?s)Not covered.*several inputs for one Ready", wide.Out);
    }

    [Fact]
    public void A_closure_search_that_ends_at_its_limit_claims_nothing()
    {
        var run = CommandRun.Of([], "states", "--terms", "2", "--entries", "2", "--limit", "50");
        Assert.Equal(7, run.ExitCode);
        Assert.EndsWith("the search of 2 terms and 2 entries is unfinished.\n", run.Out);
    }

    [Theory]
    [InlineData("states --terms 2", "give both")]
    [InlineData("states --duplicates 1", "needs --assembly")]
    [InlineData("repro Paxos.states", "--replay FILE")]
    [InlineData("states --snapshots", "needs --terms")]
    [InlineData("states --terms 0 --entries 1", "--terms")]
    [InlineData("states --terms 1 --entries 1 --crashes 0", "--crashes: cannot be combined")]
    [InlineData("states --terms 1 --entries 1 --nodes 5", "three nodes")]
    [InlineData("states --terms 1 --entries 1 --reads 3", "two reads")]
    public void Options_that_a_closure_search_would_ignore_are_refused(string arguments, string problem) =>
        CommandRun.Of([], arguments.Split(' ')).AssertIsUsageError(problem);

    [Theory]
    [InlineData("--changes 1 --reads 1", 1)]
    [InlineData("--learners 1", 1)]
    [InlineData("--changes 2 --limit 50", 7)]
    [InlineData("--changes 1 --nodes 1 --learners 1", 0)]
    public void A_search_of_rounds_has_the_exit_codes_of_the_command(string arguments, int exitCode) =>
        Assert.Equal(exitCode, CommandRun.Of([], ["states", .. arguments.Split(' ')]).ExitCode);
}
