using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Searches one route of an application for SQL Server. The row "depot" of ApplicationTests searches all.</summary>
[Nightly("suites")]
public sealed class SqlServerSubstitutionTests(PatchingFixture fixture)
{
    [Fact]
    public async Task A_lost_update_inside_a_transaction_is_found_on_PostgreSQL()
    {
        InstalledPrograms.RequireServer("postgres");
        using var tool = new HostedTool(fixture);
        Directory.CreateDirectory(Path.Join(tool.Folder, "Depot"));
        foreach (string file in (string[])["Directory.Build.props", "Depot/Depot.csproj", "Depot/Program.cs"])
        {
            File.Copy(RepositoryFiles.Find("tests/Programs/SqlServer", file), Path.Join(tool.Folder, file));
        }

        string report = await tool.RunAsync(
            2, "test", "Depot", "--faults", "--jobs", "1", "--route", "POST /parts/take", "-p:RunAnalyzers=false");

        Assert.Matches(@"error: POST /parts/take has a lost update.*(\n  .*)*\n  no test +because .* inside a transaction", report);
        Assert.Contains("\nReplaced: SQL Server, by PostgreSQL", report, StringComparison.Ordinal);
    }
}
