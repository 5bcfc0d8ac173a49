using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Coyote;

/// <summary>What <c>coyote</c> and <c>repro</c> answer without starting a test program.</summary>
public sealed class CoyoteCommandTests
{
    private const string Head = "simgraph-fine-lane 1\nprogram Gone.Tests\nconfiguration Release\ntest T.M\nname n\n";
    private const string Steps = """{ "TestName": "", "Steps": ["op(0:0)"] }""";

    [Theory]
    [InlineData($"{Head}\n{Steps}", 7, "run the test again")]
    [InlineData($"{Head}input 2\nfirst\nsecond\n\n{Steps}", 7, "run the test again")]
    [InlineData(Steps, 1, "old.simgraph")]
    public void A_trace_that_cannot_be_replayed_any_more_says_what_to_do(string content, int exitCode, string advice)
    {
        using var folder = new TemporaryFolder();
        string file = Path.Join(Directory.CreateDirectory(folder.Path).FullName, "old.trace");
        File.WriteAllText(file, content);
        CommandRun run = CommandRun.Of([], "repro", file);
        Assert.Equal(exitCode, run.ExitCode);
        Assert.Contains(advice, run.Out + run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("coyote --scenario cluster")]
    [InlineData("coyote --runs 5")]
    [InlineData("coyote --three-nodes --time soon")]
    [InlineData("repro missing.trace")]
    public void A_usage_error_prints_one_line_and_exits_with_1(string line) => CommandRun.Of([], line.Split(' ')).AssertIsUsageError();
}
