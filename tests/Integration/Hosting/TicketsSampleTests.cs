using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Follows the README and the guide on a copy of their sample, with the commands, edits and outputs that they show.</summary>
[Slow]
public sealed class TicketsSampleTests(PatchingFixture fixture) : IDisposable
{
    private const string Sample = "simulation/samples/Tickets";

    private readonly HostedTool _tool = new(fixture);
    private readonly string[] _readme = File.ReadAllLines(RepositoryFiles.Find("README.md"));
    private readonly string[] _guide = File.ReadAllLines(RepositoryFiles.Find("docs", "guide", "integration-tests.md"));

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task The_guide_leads_from_the_finding_of_the_readme_to_its_repair()
    {
        CopySample();
        Assert.Contains($"    dotnet run -c Release --project soak -- {string.Join(' ', FirstCommand(_guide, "test"))}", _readme);

        string report = await _tool.RunAsync(2, FirstCommand(_guide, "test"));

        AssertIsExcerpt(Block(_readme, "output: finding"), report);
        AssertIsExcerpt(Block(_guide, "output: finding"), report);
        Assert.True(File.Exists(Path.Join(_tool.Folder, "artifacts", "report.html")), "the page that the guide names is missing");

        string replay = await _tool.RunAsync(2, [.. FirstCommand(_guide, "repro"), "--no-build"]);
        AssertIsExcerpt(Block(_readme, "output: finding"), replay);
        Assert.DoesNotMatch(@"#\d+ <-\d+", replay);

        ApplyEdit("Api/TicketsDb.cs");
        ApplyEdit("Api/BoxOffice.cs");

        AssertIsExcerpt(Block(_guide, "output: fixed"), await _tool.RunAsync(0, FirstCommand(_guide, "repro")));
    }

    [Fact]
    public async Task A_statement_that_is_refused_after_the_answer_is_lost_work_and_no_leak()
    {
        CopySample();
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

        string report = await _tool.RunAsync(2, FirstCommand(_guide, "test"));

        Assert.Contains("Rule: lost-work", report, StringComparison.Ordinal);
        Assert.DoesNotContain("resource-leak", report, StringComparison.Ordinal);
    }

    private static string[] FirstCommand(string[] page, string name)
    {
        string command = page.First(line => line.StartsWith($"    simgraph {name} ", StringComparison.Ordinal));
        return command.Split('#')[0].Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..];
    }

    /// <summary>Returns the lines of the fenced block that follows an HTML comment.</summary>
    private static string[] Block(string[] page, string comment)
    {
        string[] lines = [.. page.SkipWhile(line => line != $"<!-- {comment} -->").Skip(2).TakeWhile(static line => line != "```")];
        Assert.NotEmpty(lines);
        return lines;
    }

    /// <summary>An excerpt has whole lines of the output in their order. An ellipsis stands for any text within a line.</summary>
    private static void AssertIsExcerpt(string[] excerpt, string output)
    {
        string[] printed = output.Split('\n');
        int position = -1;
        foreach (string shown in excerpt)
        {
            string pattern = string.Join(".*", shown.Split('…').Select(Regex.Escape));
            position = Array.FindIndex(printed, position + 1, line => Regex.IsMatch(line, $"^{pattern}$"));
            Assert.True(position >= 0, $"This line is missing or out of order:\n{shown}\nThe output is:\n{output}");
        }
    }

    private void CopySample()
    {
        string source = RepositoryFiles.Find(Sample);
        foreach (string folder in (string[])[".", "Api", "Tests"])
        {
            string target = Directory.CreateDirectory(Path.Join(_tool.Folder, Sample, folder)).FullName;
            foreach (string file in Directory.GetFiles(Path.Join(source, folder)))
            {
                File.Copy(file, Path.Join(target, Path.GetFileName(file)));
            }
        }
    }

    private void ApplyEdit(string file)
    {
        string[] diff = Block(_guide, $"edit: {file}");
        string Without(char sign) => string.Join('\n', diff.Where(line => line[0] != sign).Select(static line => line[1..]));

        string path = Path.Join(_tool.Folder, Sample, file);
        string code = File.ReadAllText(path);
        Assert.Contains(Without('+'), code, StringComparison.Ordinal);
        File.WriteAllText(path, code.Replace(Without('+'), Without('-'), StringComparison.Ordinal));
    }
}
