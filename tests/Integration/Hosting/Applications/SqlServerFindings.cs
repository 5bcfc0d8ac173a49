using Xunit;

namespace SimGraph.Tests.Hosting.Applications;

/// <summary>What <c>test</c> must report while PostgreSQL stands in for SQL Server.</summary>
internal static class SqlServerFindings
{
    private const string Replaced = "Replaced: SQL Server, by PostgreSQL";

    public static async Task DepotAsync(ToolSession tool)
    {
        InstalledPrograms.RequireServer("postgres");
        tool.EnterCopyOf("tests/Programs/SqlServer");
        ToolReport report = await tool.SearchAsync(2, "Depot", "--time", "1h");
        report.Shows(
            "^error: POST /parts/take has a lost update",
            @"^warning: POST /parts/register.*(\n.+)*Program.cs:\d+ looks for a SqlException",
            "^error: POST /tills/open",
            "^not reached: POST /parts/archive.*real SQL Server",
            $"^{Replaced}");
        report.Lacks("^error: POST /parts/register.*overlap");
        Assert.All(report.Findings, static finding => Assert.Contains(Replaced, finding, StringComparison.Ordinal));
        await tool.AssertReplaysAsync(2, report.Recordings[0]);
    }

    public static async Task ModelsAsync(ToolSession tool)
    {
        InstalledPrograms.RequireServer("postgres");
        tool.EnterCopyOf("tests/Programs/SqlServer");
        foreach (string version in (string[])["8.0.30", "9.0.23", "10.0.16", "11.0.1"])
        {
            tool.Variables["EfCore"] = version;
            (await tool.RunAsync(0, "test", "Model.Tests", "--seeds", "1", "--artifacts", tool.Artifacts)).Shows(
                "^4 tests, .*: 0 errors, 0 warnings, 1 not simulated, 4 gaps",
                @"Needs_its_dialect\n.*real SQL Server",
                "^Not checked: the formula of Items.Hash",
                "^Not checked: the SQL of the migration 20240101000000_Items",
                $"^{Replaced}");
        }
    }
}
