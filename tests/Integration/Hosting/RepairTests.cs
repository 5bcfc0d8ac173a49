using SimGraph.Simulation.Exploration;
using SimGraph.Tests.Soak.Nightly;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Finds a lost update between two routes in a project of its own, edits that, and asks whether it is fixed.</summary>
[Nightly("commands")]
public sealed class RepairTests(PatchingFixture fixture, BankProject bank) : IClassFixture<BankProject>
{
    [Fact]
    public async Task A_recording_without_the_content_of_requests_repeats_its_finding_until_it_is_repaired()
    {
        await bank.SearchOnceAsync();
        HostedTool tool = bank.Tool;
        string recording = Assert.Single(Directory.GetFiles(Path.Join(tool.Folder, "artifacts"), "*.simgraph"));
        Assert.DoesNotContain(BankProject.Secret, RunArtifact.Load(recording).Plan, StringComparison.Ordinal);

        bank.Write("""Sql("update accounts set balance = balance - 1")""");
        string before = await tool.RunAsync(2, "repro", recording, "--no-build", "--no-events");
        Assert.Matches("POST /fees' came back, and every step is as recorded", before);
        Assert.Contains("Fixed: POST /fees", await tool.RunAsync(0, "repro", recording), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_fleet_sweeps_each_route_once_and_all_its_machines_report_the_finding()
    {
        await using var server = new PostgresServer();
        await server.StartAsync();
        using var tool = new HostedTool(fixture);
        string build = Directory.CreateSymbolicLink(Path.Join(tool.Folder, "bin"), await bank.SearchOnceAsync()).FullName;
        string[] command =
        [
            "soak", "--tests", Path.Join(build, "Bank.dll"), "--faults", "--postgres", server.ConnectionString,
            "--campaign", "night", "--seeds", "1", "--time", "50m", "--jobs", "1",
        ];

        string[] outputs = await Task.WhenAll(tool.RunAsync(2, command), tool.RunAsync(2, command));

        Assert.All(outputs, static output => Assert.Contains("repro ", output, StringComparison.Ordinal));
        string[] lines = string.Join('\n', outputs).Split('\n');
        Assert.Single(lines, static line => line.EndsWith("errors: 1", StringComparison.Ordinal));
        Assert.Equal(8, lines.Count(static line => line.EndsWith("errors: 0", StringComparison.Ordinal)));

        // Like a machine that has not found it.
        Directory.Delete(Path.Join(tool.Folder, "artifacts"), recursive: true);
        Assert.Matches(@"Reproduce: .* test bin/Bank.dll --filter \S+ --faults", await tool.RunAsync(2, command));
    }
}
