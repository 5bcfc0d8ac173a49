using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Checks one bug of the sample Store. The nightly .ci/check-faults checks all eight, and their repairs.</summary>
[Slow]
public sealed class StoreSampleTests(PatchingFixture fixture)
{
    [Fact]
    public async Task The_partial_write_of_a_transfer_is_found()
    {
        InstalledPrograms.RequireServer("postgres");
        InstalledPrograms.RequireServer("redis");
        using var tool = new HostedTool(fixture);
        string sample = RepositoryFiles.Find("simulation", "samples", "Store");

        string report = await tool.RunAsync(2, "test", sample, "--faults", "--filter", "Transfer_moves", "--seeds", "1", "--jobs", "1");

        Assert.Matches(@"error: POST /transfers leaves a partial write.*\n(  .*\n)*.*Transfers\.cs:\d+", report);
    }
}
