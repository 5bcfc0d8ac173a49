using System.Collections.Concurrent;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Which of the <see cref="SkippedUserTests"/> a command invokes.</summary>
public sealed class SkippedTestTests
{
    [Theory]
    [InlineData("scenarios", true, "live")]
    [InlineData("repro 1", false, "live")]
    [InlineData("repro 1 --scenario Row", true, "live")]
    [InlineData("repro 1 --scenario Skip", false, "live")]
    [InlineData("repro 1 --scenario Skipped", true, "live,skipped")]
    [InlineData("repro 1 --scenario Mine.Explicit", true, "explicit,live")]
    [InlineData("repro 1 --scenario Mine.Row-off", true, "live,off")]
    [InlineData("repro 1 --scenario Mine.Table-data", true, "data,live,table of data")]
    public void A_skipped_test_is_invoked_only_by_its_whole_name(string command, bool succeeds, string expected)
    {
        using var folder = new TemporaryFolder();
        var invoked = new ConcurrentQueue<string>();
        AppContext.SetData(nameof(SkippedUserTests), invoked);

        CommandRun run = CommandRun.Of([], [.. command.Split(' '), "--assembly", UserAssembly.WriteTests<SkippedUserTests>(folder.Path)]);

        Assert.Equal($"admitted,{expected}", string.Join(',', invoked.Distinct().Order(StringComparer.Ordinal)));
        Assert.Equal(succeeds, run.ExitCode == 0);
        Assert.Contains("Left out: the test Mine.Manual, because it is skipped", run.Error, StringComparison.Ordinal);
    }
}
