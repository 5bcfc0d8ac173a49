using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The command line of <c>tests/Tools</c>.</summary>
public sealed class ToolsCommandTests
{
    [Theory]
    [InlineData("")]
    [InlineData("bench")]
    [InlineData("bench storage --rounds 0")]
    [InlineData("bench storage --part nothing")]
    [InlineData("bench storage --slice soon")]
    [InlineData("bench storage --keys 999")]
    [InlineData("bench failover --crashes 0")]
    [InlineData("bench replication --clients 0")]
    [InlineData("bench replication --entries 10")]
    [InlineData("mutants --only X99")]
    [InlineData("mutants --time soon")]
    [InlineData("mutants --jobs 0")]
    [InlineData("mutants C01")]
    [InlineData("mutants --list --fast")]
    [InlineData("mutants --list --tests")]
    [InlineData("bench strategies --campaigns 0")]
    public void A_usage_error_prints_one_line_and_exits_with_1(string line) =>
        ToolsRun.Of(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)).AssertIsUsageError();

    [Theory]
    [InlineData("bench storage --fast", "(see simgraph-tools bench storage --help)")]
    [InlineData("mutants --states --generic 5", "cannot be combined with --generic")]
    public void A_usage_error_names_its_cause(string line, string problem) =>
        ToolsRun.Of(line.Split(' ')).AssertIsUsageError(problem);

    [Theory]
    [InlineData("coverage --quick --lines", "needs --known")]
    [InlineData("mutants --tests --markdown", "requires --generic")]
    public void A_report_names_the_mistake_too(string command, string cause)
    {
        using var folder = new TemporaryFolder();
        string report = Path.Join(folder.Path, "report");
        File.WriteAllText(report, "earlier");

        ToolsRun.Of([.. command.Split(' '), report]).AssertIsUsageError();

        Assert.Matches($"did not finish: .*{cause}", File.ReadAllText(report));
    }

    [Theory]
    [InlineData("--help", "coverage")]
    [InlineData("bench kernel --help", "Release")]
    [InlineData("bench storage --help", "--rounds")]
    [InlineData("bench failover --help", "--crashes")]
    [InlineData("bench replication --help", "--clients")]
    [InlineData("mutants --help", "--markdown")]
    public void Help_contains_the_expected_text(string line, string expected)
    {
        CommandRun run = ToolsRun.Of(line.Split(' '));
        Assert.Equal((0, string.Empty), (run.ExitCode, run.Error));
        Assert.Contains(expected, run.Out, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_short_failover_benchmark_shows_the_histogram_of_every_kind_of_crash()
    {
        CommandRun run = ToolsRun.Of("bench", "failover", "--crashes", "2");

        Assert.Equal(0, run.ExitCode);
        Assert.Equal(5, run.Out.Split("of that, until a node leads").Length - 1);
        Assert.Contains("█", run.Out, StringComparison.Ordinal);
        Assert.Contains("3 nodes, leader without power", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void A_storage_benchmark_refuses_a_folder_that_cannot_be_created()
    {
        string belowFile = Path.Join(typeof(ToolsCommandTests).Assembly.Location, "folder");
        ToolsRun.Of("bench", "storage", "--folder", belowFile).AssertIsUsageError("cannot be made");
    }

    [Fact]
    public void An_interrupted_storage_benchmark_reports_the_interrupt_and_leaves_no_file()
    {
        using var folder = new TemporaryFolder();
        CommandRun run = ToolsRun.Of(
            new CancellationToken(canceled: true), "bench", "storage", "--folder", folder.Path, "--keys", "1000");
        Assert.Equal((130, "simgraph: interrupted\n"), (run.ExitCode, run.Error));
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }

    [Fact]
    public void A_short_storage_benchmark_measures_everything_and_leaves_no_file()
    {
        using var folder = new TemporaryFolder();
        CommandRun run = ToolsRun.Of(
            "bench", "storage", "--folder", folder.Path, "--keys", "1000", "--rounds", "1", "--slice", "10ms");
        Assert.Equal((0, string.Empty), (run.ExitCode, run.Error));
        Assert.Equal(9, run.Out.Split("SimGraph  ").Length - 1);
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }

    [Fact, Slow]
    public void A_short_replication_benchmark_measures_everything_and_leaves_no_file()
    {
        using var folder = new TemporaryFolder();
        CommandRun run = ToolsRun.Of(
            "bench", "replication", "--folder", folder.Path, "--clients", "1", "--entries", "1000", "--rounds", "1", "--slice", "10ms");
        Assert.Equal((0, string.Empty), (run.ExitCode, run.Error));
        Assert.Contains("three logs  ", run.Out, StringComparison.Ordinal);
        Assert.Contains("read replicas  ", run.Out, StringComparison.Ordinal);
        Assert.Contains("  1,000  ", run.Out, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }
}
