using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Follows the README and the guide on a copy of their sample, with the commands, edits and outputs that they show.</summary>
public sealed class TicketsSampleTests(PatchingFixture fixture) : IDisposable
{
    private const string Sample = "simulation/samples/Tickets";

    private readonly HostedTool _tool = new(fixture);

    private GuidedSample Readme => new(_tool, Sample, "README.md");

    private GuidedSample Guide => new(_tool, Sample, "docs", "guide", "integration-tests.md");

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task The_guide_leads_from_the_finding_of_the_readme_to_its_repair()
    {
        Guide.Copy("Api", "Tests");
        Assert.Contains($"`./simgraph {string.Join(' ', Guide.FirstCommand("test"))}`", string.Concat(Readme.Lines));

        string report = await _tool.RunAsync(2, Guide.FirstCommand("test"));

        Guide.AssertShows("finding", report);
        Assert.True(File.Exists(Path.Join(_tool.Folder, "artifacts", "report.html")), "the page that the guide names is missing");

        string replay = await _tool.RunAsync(2, [.. Guide.FirstCommand("repro"), "--no-build"]);

        // Only the report of a search adds a source line to the values.
        Guide.AssertShows("finding", replay, exceptLine: "Shows");
        Assert.Contains("Shows 1 FreeSeats 100 → 99; in sequence 98", replay, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"#\d+ <-\d+", replay);

        Guide.ApplyEdit("Api/TicketsDb.cs");
        Guide.ApplyEdit("Api/BoxOffice.cs");

        Guide.AssertShows("fixed", await _tool.RunAsync(0, Guide.FirstCommand("repro")));
    }

    [Fact, Nightly("suites")]
    public async Task A_statement_that_is_refused_after_the_answer_is_lost_work_and_no_leak()
    {
        Guide.Copy("Api", "Tests");
        string path = Path.Join(_tool.Folder, Sample, "Api", "Program.cs");

        // The handler runs in the simulator, so its delay takes virtual time.
        const string Handler = """
            async (TicketsDb db) =>
            {
                await db.Database.ExecuteSqlRawAsync("UPDATE Shows SET FreeSeats = FreeSeats - 1");
                _ = Task.Run(async () =>
                {
                    await Task.Delay(200);
                    using IServiceScope later = app.Services.CreateScope();
                    await later.ServiceProvider.GetRequiredService<TicketsDb>().Database
                        .ExecuteSqlRawAsync("INSERT INTO Tickets (ShowId) VALUES (1)");
                });
            }
            """;
        string code = "using Microsoft.EntityFrameworkCore;\n" + await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(
            path, code.Replace("BoxOffice.SellAsync", Handler, StringComparison.Ordinal), TestContext.Current.CancellationToken);

        // A second worker would JIT-compile the application again.
        string report = await _tool.RunAsync(2, [.. Guide.FirstCommand("test"), "--jobs", "1", "--verbose"]);

        Assert.Contains("Rule: lost-work", report, StringComparison.Ordinal);
        Assert.DoesNotContain("resource-leak", report, StringComparison.Ordinal);
    }
}
