using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.EndToEnd;

public sealed class ToolsProgramTests
{
    [Fact]
    public async Task Planted_defects_are_listed_only_inside_a_checkout()
    {
        string checkout = Path.GetDirectoryName(RepositoryFiles.Find("SimGraph.sln"))!;
        Assert.Equal((0, "C02-vote-not-persisted  cluster: the vote is not persisted"), await ListInAsync(checkout));
        Assert.Equal((1, string.Empty), await ListInAsync(Path.GetTempPath()));
    }

    private static async Task<(int, string)> ListInAsync(string folder)
    {
        string[] arguments = ["exec", Path.Join(AppContext.BaseDirectory, "simgraph-tools.dll"), "mutants", "--list", "--only", "C02"];
        ChildResult result = await ChildProcess.RunAsync(
            new ChildCommand(ChildCommand.Dotnet, arguments, folder, RealTime.NoTimeout), TestContext.Current.CancellationToken);
        return (result.ExitCode, string.Join('\n', result.Out));
    }
}
